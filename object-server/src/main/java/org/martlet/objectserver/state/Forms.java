package org.martlet.objectserver.state;

import com.google.common.primitives.UnsignedLongs;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;

/// The stored forms of one write. All have its clocks, and a later *generation* wins the tie.
///
/// - Shape: the ETag of a rewritten body is 48 bits of 1, u16 generation, and 64 bits that tell
///   rivals apart. So whatever compares clocks, in an index or between replicas, orders forms too.
/// - Source: `docs/adr/0035-rewrites.md`.
public final class Forms {
  private static final long ORIGINAL = 0xffff_ffff_ffff_0000L;
  private static final int MARK_DIGITS = 12;

  private Forms() {}

  /// A state in its next form; empty if no generation is left.
  ///
  /// @param form gives size, headers and metadata, and the second half of the ETag
  public static Optional<ObjectState> next(ObjectState old, ObjectState form) {
    long high = UnsignedLongs.max(old.data().etag().high(), ORIGINAL) + 1;
    if (high == 0) {
      return Optional.empty();
    }
    DataVersion body = form.data();
    Etag etag = new Etag(high, body.etag().low());
    Map<String, String> metadata = new HashMap<>(form.metadata().headers().entries());
    metadata.put(
        BackendHeaders.METADATA_GENERATION, Integer.toString(old.metadata().generation() + 1));
    return Optional.of(
        new ObjectState(
            new DataVersion(
                old.data().timestamp(), false, etag, body.size(), headers(old.data(), body)),
            old.contentType(),
            new Metadata(old.metadata().timestamp(), HeaderMap.of(metadata)),
            old.registers()));
  }

  /// An encrypted form has its content's ETag among its sealed attributes.
  private static HeaderMap headers(DataVersion old, DataVersion form) {
    if (form.headers().get(Attributes.CRYPTO) != null) {
      return form.headers();
    }
    Map<String, String> headers = new HashMap<>(form.headers().entries());
    headers.put(Attributes.CONTENT_ETAG, shownEtag(old));
    return HeaderMap.of(headers);
  }

  /// The ETag for readers, conditions and rows.
  public static String shownEtag(DataVersion body) {
    String kept = body.headers().get(Attributes.CONTENT_ETAG);
    return kept == null ? LossRecords.etag(body).orElseGet(body.etag()::toString) : kept;
  }

  /// Whether a stored body has the very bytes that another write describes, in the same fragments
  /// if any. Ciphertext is told by its salt.
  public static boolean hasBytesOf(DataVersion stored, DataVersion other) {
    Predicate<String> isSame =
        name -> Objects.equals(stored.headers().get(name), other.headers().get(name));
    return !stored.deleted()
        && stored.loss().isEmpty()
        && stored.size() == other.size()
        && isSame.test(Attributes.CODED)
        && isSame.test(Attributes.CRYPTO)
        && isSame.test(Attributes.CHECKSUM)
        && (stored.headers().get(Attributes.CRYPTO) != null
            || shownEtag(stored).equals(shownEtag(other)));
  }

  /// A text that sorts as the forms of one write do; empty for the first one.
  public static String rank(DataVersion body) {
    return isRewritten(body) ? body.etag().toString().substring(MARK_DIGITS) : "";
  }

  /// Whether a body is a rewritten form of the write that has this clock.
  public static boolean isRewriteOf(DataVersion body, Timestamp written) {
    return body.timestamp().equals(written) && isRewritten(body);
  }

  /// Whether a state is a rewrite of an earlier one, and has no change that the earlier one lacks.
  public static boolean addsOnlyItsForm(ObjectState later, ObjectState earlier) {
    Timestamp written = earlier.data().timestamp();
    Registers known = earlier.registers();
    return isRewriteOf(later.data(), written)
        && !later.metadata().timestamp().isAfter(earlier.metadata().timestamp())
        && !later.contentType().timestamp().isAfter(earlier.contentType().timestamp())
        && known.merge(later.registers().changedSince(written)).equals(known);
  }

  public static boolean isRewritten(DataVersion body) {
    return Long.compareUnsigned(body.etag().high(), ORIGINAL) > 0;
  }
}
