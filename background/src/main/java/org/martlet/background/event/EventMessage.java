package org.martlet.background.event;

import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.event.EventNote;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.S3Etags;
import org.martlet.common.protocol.SealedHash;
import tools.jackson.databind.json.JsonMapper;

/// The message about an event for its receiver.
///
/// - Source: Amazon's page "Event message structure".
final class EventMessage {
  private static final JsonMapper JSON = new JsonMapper();
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private EventMessage() {}

  /// @throws java.util.NoSuchElementException if the event has no note
  static byte[] of(QueuedEvent event, SealedEtags etags) {
    EventNote note = event.note().orElseThrow();
    Map<String, Object> record = new LinkedHashMap<>();
    record.put("eventVersion", note.kind().text().startsWith("Lifecycle") ? "2.3" : "2.1");
    record.put("eventSource", "aws:s3");
    record.put("awsRegion", "");
    record.put("eventTime", TIME.format(event.time()));
    record.put("eventName", note.kind().text());
    record.put("userIdentity", Map.of("principalId", note.user()));
    record.put("requestParameters", Map.of("sourceIPAddress", note.address()));
    record.put("responseElements", Map.of("x-amz-request-id", note.request()));
    record.put("s3", s3(event, note, etags));
    return JSON.writeValueAsString(Map.of("Records", List.of(record)))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static Map<String, Object> s3(QueuedEvent event, EventNote note, SealedEtags etags) {
    ObjectPath path = event.path();
    String name = String.valueOf(path.container());
    Map<String, Object> bucket = new LinkedHashMap<>();
    bucket.put("name", name);
    bucket.put("ownerIdentity", Map.of("principalId", path.account()));
    bucket.put("arn", "arn:aws:s3:::" + name);
    Map<String, Object> s3 = new LinkedHashMap<>();
    s3.put("s3SchemaVersion", "1.0");
    s3.put("configurationId", note.rule());
    s3.put("bucket", bucket);
    s3.put("object", object(event, note, etags));
    return s3;
  }

  private static Map<String, Object> object(QueuedEvent event, EventNote note, SealedEtags etags) {
    Map<String, Object> object = new LinkedHashMap<>();
    String key = String.valueOf(event.path().object());
    object.put("key", PercentCoding.encodePath(key).replace("%20", "+"));
    Optional<EventNote.Shown> shown = note.shown().or(() -> stored(event.facts()));
    if (shown.isPresent()) {
      object.put("size", shown.get().size());
      String etag = shown.get().etag();
      Optional<String> opened =
          SealedHash.isSealed(etag) ? etags.open(event.path(), etag) : Optional.of(etag);
      opened.ifPresent(known -> object.put("eTag", known));
    }
    String version = shown.map(EventNote.Shown::version).orElse(version(event.facts()));
    if (!version.isEmpty()) {
      object.put("versionId", version);
    }
    object.put("sequencer", sequencer(event.at()));
    return object;
  }

  /// The new body that a device has stored with the event, if any.
  private static Optional<EventNote.Shown> stored(Map<String, String> facts) {
    return Optional.ofNullable(facts.get("Size"))
        .map(
            size ->
                new EventNote.Shown(
                    Long.parseLong(size),
                    S3Etags.ofRow(facts.getOrDefault("Etag", "")),
                    version(facts)));
  }

  private static String version(Map<String, String> facts) {
    return facts.getOrDefault("Version", "");
  }

  /// Of two events of one object, the later one has the greater text.
  private static String sequencer(Timestamp at) {
    return String.format(Locale.ROOT, "%016X%016X", at.ticks(), at.offset());
  }
}
