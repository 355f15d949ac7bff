package org.martlet.storageservice.copy;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;

/// Ids that stand for versions which only the source of an attached bucket may have. Each is a hash
/// of the old id, so the source is not asked before the check of rights. No record has one, and in
/// a listing they come before all versions.
public final class StandIns {
  private static final Timestamp FIRST = ForeignClock.of(Timestamp.MAX_TICKS - 1, 0, 0, false);

  /// Between the flag of a [ForeignClock] and the bits of a [LockableVersion].
  private static final long HASH_BITS = (1L << 62) - (1L << 16);

  private StandIns() {}

  /// `null` stands for itself.
  public static VersionId of(String foreignId) {
    if (foreignId.equals(ListedVersion.NULL)) {
      return VersionId.NULL;
    }
    long hash = Hashing.sha256().hashString(foreignId, StandardCharsets.UTF_8).asLong();
    return new VersionId(new Timestamp(FIRST.ticks(), FIRST.offset() | (hash & HASH_BITS)));
  }

  public static VersionId of(ListedVersion version) {
    return of(SourceClocks.id(version));
  }

  public static boolean is(VersionId version) {
    return version.moment().ticks() == FIRST.ticks() && ForeignClock.is(version.moment());
  }
}
