package org.martlet.common.protocol;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;

/// The CRC-32C of each block of a response's body, as [BackendHeaders#BLOCK_SUMS] has them. With
/// them, the receiver verifies the body in place of the device.
///
/// - Shape: Base64 of u32 for each [#BLOCK_BYTES] of the body; the last block may be shorter.
public final class BlockSums {
  public static final int BLOCK_BYTES = 64 << 10;

  /// The longest body whose checksums fit into a header.
  public static final long MAX_BODY = 128 << 20;

  private BlockSums() {}

  public static String encode(List<Integer> sums) {
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * sums.size());
    sums.forEach(bytes::putInt);
    return Base64.getEncoder().encodeToString(bytes.array());
  }

  /// @throws IllegalArgumentException if they are not those of a body of that length
  public static int[] decode(String header, long bodyBytes) {
    byte[] bytes = Base64.getDecoder().decode(header);
    if (bodyBytes <= 0 || bytes.length != Integer.BYTES * Math.ceilDiv(bodyBytes, BLOCK_BYTES)) {
      throw new IllegalArgumentException(
          bytes.length + " bytes of checksums for a body of " + bodyBytes);
    }
    int[] sums = new int[bytes.length / Integer.BYTES];
    ByteBuffer.wrap(bytes).asIntBuffer().get(sums);
    return sums;
  }
}
