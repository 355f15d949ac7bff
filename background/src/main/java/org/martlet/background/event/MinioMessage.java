package org.martlet.background.event;

import java.util.Optional;
import org.martlet.common.event.EventNote;
import org.martlet.common.http.PercentCoding;
import tools.jackson.databind.node.ObjectNode;

/// The message for a receiver that was written for MinIO, by what differs from Amazon's.
///
/// - Source: what a MinIO server sends to a webhook.
final class MinioMessage {
  private MinioMessage() {}

  /// @param record in Amazon's form; it is changed, and becomes a part of the result
  static ObjectNode of(QueuedEvent event, Optional<String> contentType, ObjectNode record) {
    EventNote note = event.note().orElseThrow();
    String key = String.valueOf(event.path().object());
    record
        .put("eventVersion", "2.0")
        .put("eventSource", "minio:s3")
        .put("eventName", note.kind().selector());
    record.withObject("/requestParameters").put("principalId", note.user()).put("region", "");
    record.putObject("source").put("host", note.address()).put("port", "").put("userAgent", "");
    ObjectNode object = record.withObject("/s3/object");
    object.put("key", PercentCoding.encode(key).replace("%20", "+"));
    contentType.ifPresent(
        type ->
            object.put("contentType", type).putObject("userMetadata").put("content-type", type));
    ObjectNode message =
        record
            .objectNode()
            .put("EventName", note.kind().selector())
            .put("Key", event.path().container() + "/" + key);
    message.putArray("Records").add(record);
    return message;
  }
}
