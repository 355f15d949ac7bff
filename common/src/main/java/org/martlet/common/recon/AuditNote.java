package org.martlet.common.recon;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// How far the audit of a device has come. The index stores it, so that the audit continues there
/// after a restart.
///
/// - Shape: 41 bytes, big-endian: version u8 = 1, volume u32, blob u64, verified bytes u64, damaged
///   u32, passes u64, end of the last pass in milliseconds since 1970 u64.
///
/// @param volume the last volume that was verified in this pass; 0 for none
/// @param blob the last blob that was verified in this pass; 0 for none
/// @param verifiedBytes bytes that were verified in this pass
/// @param damaged damaged objects that were found in this pass
/// @param passes finished passes since the index was made
/// @param finishedMillis the end of the last one; 0 for never
@JsonNaming(LowerCamelCaseStrategy.class)
public record AuditNote(
    int volume, long blob, long verifiedBytes, int damaged, long passes, long finishedMillis) {
  public static final AuditNote NONE = new AuditNote(0, 0, 0, 0, 0, 0);
  private static final byte VERSION = 1;
  private static final int BYTES = 1 + 2 * Integer.BYTES + 4 * Long.BYTES;

  public AuditNote afterVolume(int number) {
    return new AuditNote(number, blob, verifiedBytes, damaged, passes, finishedMillis);
  }

  public AuditNote afterBlob(long id) {
    return new AuditNote(volume, id, verifiedBytes, damaged, passes, finishedMillis);
  }

  public AuditNote verified(long bytes) {
    return new AuditNote(volume, blob, verifiedBytes + bytes, damaged, passes, finishedMillis);
  }

  public AuditNote foundDamage() {
    return new AuditNote(volume, blob, verifiedBytes, damaged + 1, passes, finishedMillis);
  }

  public AuditNote finished(long millis) {
    return new AuditNote(0, 0, 0, 0, passes + 1, millis);
  }

  /// An empty device has nothing to audit, so its first pass is due an interval later.
  public AuditNote notBefore(long millis) {
    return new AuditNote(volume, blob, verifiedBytes, damaged, passes, millis);
  }

  public byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .put(VERSION)
        .putInt(volume)
        .putLong(blob)
        .putLong(verifiedBytes)
        .putInt(damaged)
        .putLong(passes)
        .putLong(finishedMillis)
        .array();
  }

  /// If a note cannot be read, the pass begins again.
  public static AuditNote decode(byte @Nullable [] bytes) {
    if (bytes == null || bytes.length != BYTES || bytes[0] != VERSION) {
      return NONE;
    }
    ByteBuffer from = ByteBuffer.wrap(bytes, 1, BYTES - 1);
    return new AuditNote(
        from.getInt(),
        from.getLong(),
        from.getLong(),
        from.getInt(),
        from.getLong(),
        from.getLong());
  }
}
