package org.martlet.background.segments;

import java.util.Map;
import java.util.Optional;
import org.martlet.background.backend.DeviceQueue;
import org.martlet.background.backend.HttpQueue;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.work.QueuePage;

/// What a device notes when it replaces or deletes a record with a [LedgerMark].
///
/// @param id its name in the queue
/// @param record the name of what has ended
/// @param mark empty if the record had none, or a malformed one
public record PartNote(String id, Ledger.Name record, Optional<LedgerMark> mark) {
  /// @param calls to the object service
  public static DeviceQueue<PartNote> queue(DeviceCalls calls) {
    return new HttpQueue<>(calls, QueuePage.REPLACED, PartNote::of);
  }

  /// Empty if the note is for somebody else.
  static Optional<PartNote> of(QueuePage.Entry entry) {
    Headers attributes = new Headers();
    for (Map.Entry<String, String> field : entry.headers().entrySet()) {
      if (FieldName.same(field.getKey(), Attributes.UPLOAD_LEDGER)
          || FieldName.same(field.getKey(), Attributes.QUEUE_IF_REPLACED)) {
        attributes.set(field.getKey(), field.getValue());
      }
    }
    if (!attributes.getOr(Attributes.QUEUE_IF_REPLACED, "").equals(LedgerMark.NOTE)) {
      return Optional.empty();
    }
    return entry
        .object()
        .map(
            path ->
                new PartNote(
                    entry.id(), new Ledger.Name(path, entry.policy()), LedgerMark.in(attributes)));
  }

  /// The name that clients know: the manifest's own, or that for which the upload was begun.
  Ledger.Name object() {
    Optional<ObjectPath> bucket = UploadNames.containerOfUploads(record.path());
    Optional<UploadNames.Open> upload = UploadNames.open(String.valueOf(record.path().object()));
    if (bucket.isEmpty() || upload.isEmpty() || mark.isEmpty()) {
      return record;
    }
    return new Ledger.Name(
        ObjectPath.object(
            bucket.get().account(),
            String.valueOf(bucket.get().container()),
            upload.get().object()),
        mark.get().partsPolicy());
  }
}
