package org.martlet.storageservice.seal;

import org.martlet.common.http.ByteRange;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.RangeSelection;

/// Where the bytes of an encrypted body are. Each frame is ciphertext and a tag, and all but the
/// last fill one checksum block of a device. An empty body has no frame.
public final class Frames {
  /// The stored bytes of a full frame.
  public static final int STORED = 65_536;

  static final int TAG = 16;

  /// The plaintext bytes of a full frame.
  public static final int PLAIN = STORED - TAG;

  /// Larger than any object, and small enough for arithmetic.
  private static final long BEYOND = 1L << 58;

  private Frames() {}

  /// The stored bytes of so much plaintext.
  public static long storedSize(long size) {
    return size + TAG * Math.ceilDiv(size, PLAIN);
  }

  /// The stored bytes of the frames with this plaintext.
  ///
  /// @param size of the whole plaintext
  public static ByteRange around(ByteRange plain, long size) {
    return new ByteRange(
        plain.start() / PLAIN * STORED,
        Math.min(Math.ceilDiv(plain.end(), PLAIN) * STORED, storedSize(size)));
  }

  /// Stored bytes that include the frames of the first range, whatever the object's size is.
  public static RangeRequest around(RangeRequest plain) {
    if (!(RangeSelection.of(plain.text(), BEYOND) instanceof RangeSelection.Parts parts)) {
      return new RangeRequest("bytes=0-");
    }
    ByteRange first = parts.ranges().getFirst();
    boolean isSuffix = first.start() > BEYOND / 2;
    return isSuffix
        ? new RangeRequest("bytes=-" + (storedSize(first.length()) + STORED))
        : RangeRequest.of(around(first, BEYOND));
  }
}
