package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Facet;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.UploadNames;
import org.martlet.objectserver.index.IndexChange;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.SummaryItems;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.InlineBody;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.volume.BodyChecksums;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.LogEntry;
import org.martlet.objectserver.volume.RecordHeader;
import org.martlet.objectserver.volume.RecordKind;
import org.martlet.objectserver.volume.RecordLocation;

/// Appends the records of one group to the log, and notes the resulting changes of the index.
///
/// Threads: the committer's.
final class GroupLog {
  private static final long ROOM_FOR_SUMMARIES = 16 << 20;

  private final DeviceParts parts;
  private final IndexChange change;
  private final Map<ObjectKey, Envelope> written = new HashMap<>();
  private final boolean summarizes;
  private boolean begun;
  private long bytes;
  private int unencrypted;

  GroupLog(DeviceParts parts, IndexChange change) {
    this.parts = parts;
    this.change = change;
    // The last free space belongs to deletions.
    this.summarizes = parts.health().roomAtAll() > ROOM_FOR_SUMMARIES;
    parts.writer().limitZeros(parts.health().roomAtAll() / 4);
  }

  /// The content of a record behind its envelope.
  record Content(List<ByteBuffer> body, BodyChecksums checksums) {
    static final Content NONE = new Content(List.of(), BodyChecksums.EMPTY);

    static Content of(@Nullable NewBody body) {
      return body instanceof InlineBody inline
          ? new Content(inline.chunks(), inline.checksums())
          : NONE;
    }
  }

  /// The last record that the group has written for a key; null for none.
  @Nullable Envelope written(ObjectKey key) {
    return written.get(key);
  }

  /// Whether anything was appended.
  boolean isBegun() {
    return begun;
  }

  /// Bytes that were appended.
  long bytes() {
    return bytes;
  }

  /// How many appended records have a tenant's content or metadata in the clear.
  int unencrypted() {
    return unencrypted;
  }

  private static boolean isUnencrypted(ObjectRecord record) {
    ObjectState state = record.state();
    boolean hasBody =
        state.isLive() && (record.key().isOwn() || record.key().facet() == Facet.VERSION);
    HeaderMap data = state.data().headers();
    boolean isClear =
        hasBody
            && data.get(Attributes.CRYPTO) == null
            && FragmentRecords.body(record).filter(CodedBody::isEncrypted).isEmpty()
            && (state.data().size() > 0 || hasSecrets(data));
    return (isClear || hasSecrets(state.metadata().headers()))
        && UploadNames.isOfTenant(record.path().account());
  }

  private static boolean hasSecrets(HeaderMap headers) {
    return !headers.isEmpty()
        && headers.get(Attributes.CRYPTO_META) == null
        && headers.entries().keySet().stream().anyMatch(Attributes::isSecret);
  }

  /// Puts the group into a new volume. Call this before anything is appended.
  void beginVolume() throws IOException {
    parts.writer().beginVolume();
    begun = true;
  }

  /// Writes an object or a tombstone.
  ///
  /// @param before the previous entry of the key
  /// @param oldest the oldest volume that may hold a record of the key; 0 for the volume of the new
  ///     record
  /// @return the sequence of the record
  long put(
      RecordKind kind, Envelope envelope, Content content, @Nullable IndexEntry before, int oldest)
      throws IOException {
    ObjectKey key = envelope.record().key();
    long sequence = parts.sequences().next();
    RecordLocation at =
        append(
            new LogEntry(
                kind,
                key,
                sequence,
                envelope.encode(),
                content.body(),
                content.checksums(),
                oldest));
    int since = oldest == 0 ? at.volume() : oldest;
    set(key, before, IndexEntry.of(envelope, sequence, at, envelope.due(), since));
    written.put(key, envelope);
    unencrypted += isUnencrypted(envelope.record()) ? 1 : 0;
    return sequence;
  }

  /// Writes that the device no longer has the key.
  void gone(RecordKind kind, ObjectKey key, IndexEntry before) throws IOException {
    gone(kind, key, before, before.oldestVolume(), 0);
  }

  /// Writes a gone record again. It must not wait for the volumes that it passes: each move would
  /// bring new ones.
  void moveGone(RecordKind kind, ObjectKey key, IndexEntry before, int oldest) throws IOException {
    // The record may get into a later volume. Too small a count only keeps it longer.
    int passed = parts.index().position().volume() - before.newestVolume() - 1;
    gone(kind, key, before, oldest, Math.clamp(passed, 0, RecordHeader.MAX_CLEAR_VOLUMES));
  }

  private void gone(RecordKind kind, ObjectKey key, IndexEntry before, int oldest, int clear)
      throws IOException {
    long sequence = parts.sequences().next();
    LogEntry entry = LogEntry.gone(kind, key, sequence, oldest, clear);
    set(key, before, IndexEntry.gone(sequence, append(entry), oldest, clear));
    written.remove(key);
  }

  private void set(ObjectKey key, @Nullable IndexEntry before, IndexEntry entry) {
    change.set(key, before, entry);
    byte[] item = summarizes ? SummaryItems.encode(key, entry) : new byte[0];
    parts.writer().summarize(entry.record(), item);
  }

  private RecordLocation append(LogEntry entry) throws IOException {
    if (!begun) {
      parts.writer().begin();
      begun = true;
    }
    RecordLocation at = parts.writer().append(entry);
    bytes += at.length();
    return at;
  }
}
