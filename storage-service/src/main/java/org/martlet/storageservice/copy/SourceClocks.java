package org.martlet.storageservice.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Comparators;
import com.google.common.hash.Hashing;
import java.time.Instant;
import java.util.regex.Pattern;
import org.martlet.common.model.Md5;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.storageservice.container.BucketImport;

/// The *natural* clock of a source's version: the one that follows from its date and id alone.
///
/// - Shape: part of the disk format, since a later run finds a version by it.
record SourceClocks(BucketImport of, Source.Api api) {
  /// The ids of Swift and Martlet. Their dates move with each POST, and these do not.
  private static final Pattern TIMESTAMP =
      Pattern.compile("[0-9]{10}\\.[0-9]{5}(_[0-7][0-9a-f]{15})?");

  private static final Instant FIRST = Instant.ofEpochSecond(1);
  private static final Instant LAST = Timestamp.ofTicks(Timestamp.MAX_TICKS - 1).toInstant();

  /// S3 rounds `Last-Modified` down and Martlet up, so S3's milliseconds go into the offset.
  Timestamp natural(ListedVersion version) {
    String id = id(version);
    int hash = Hashing.murmur3_32_fixed().hashString(of.floor() + " " + id, UTF_8).asInt();
    boolean isLockable = of.lockable() && !isNull(version) && !version.deleteMarker();
    boolean isExact = TIMESTAMP.matcher(id).matches();
    Instant given = isExact ? Timestamp.parse(id).toInstant() : version.modified();
    Instant date = Comparators.min(Comparators.max(given, FIRST), LAST);
    return isExact || api == Source.Api.SWIFT
        ? ForeignClock.of(Timestamp.of(date).ticks(), 0, hash, isLockable)
        : ForeignClock.of(
            date.getEpochSecond() * Timestamp.TICKS_PER_SECOND,
            date.getNano() / 1_000_000,
            hash,
            isLockable);
  }

  /// Whether a client may have written here before this clock.
  boolean isLate(Timestamp clock) {
    return clock.ticks() >= of.floor().ticks();
  }

  static String id(ListedVersion version) {
    return version.id().orElse(ListedVersion.NULL);
  }

  static boolean isNull(ListedVersion version) {
    return id(version).equals(ListedVersion.NULL);
  }

  /// What tells a body from all others of its name. Many bodies may have had the id `null`.
  static String origin(ListedVersion version) {
    return isNull(version)
        ? Md5.hex(
            (version.modified() + " " + version.size() + " " + version.etag()).getBytes(UTF_8))
        : id(version);
  }
}
