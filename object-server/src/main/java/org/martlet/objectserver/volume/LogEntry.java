package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import java.util.List;
import org.martlet.objectserver.state.ObjectKey;

/// A record that has no place in the log yet.
///
/// @param envelope encoded; empty for a gone record
/// @param body the bytes in the record itself; empty if the body is in another place
/// @param checksums of that body
/// @param oldestVolume the oldest volume that may have a record of the same key; 0 for the volume
///     of this record
/// @param clearVolumes see [RecordHeader#clearVolumes]
public record LogEntry(
    RecordKind kind,
    ObjectKey key,
    long sequence,
    ByteBuffer envelope,
    List<ByteBuffer> body,
    BodyChecksums checksums,
    int oldestVolume,
    int clearVolumes) {
  /// A record of an object or a tombstone.
  public LogEntry(
      RecordKind kind,
      ObjectKey key,
      long sequence,
      ByteBuffer envelope,
      List<ByteBuffer> body,
      BodyChecksums checksums,
      int oldestVolume) {
    this(kind, key, sequence, envelope, body, checksums, oldestVolume, 0);
  }

  public static LogEntry gone(
      RecordKind kind, ObjectKey key, long sequence, int oldestVolume, int clearVolumes) {
    return new LogEntry(
        kind,
        key,
        sequence,
        ByteBuffer.allocate(0),
        List.of(),
        BodyChecksums.EMPTY,
        oldestVolume,
        clearVolumes);
  }
}
