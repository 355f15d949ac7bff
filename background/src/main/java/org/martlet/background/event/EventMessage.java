package org.martlet.background.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.collect.ImmutableMap;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.event.EventNote;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.S3Etags;
import org.martlet.common.protocol.SealedHash;
import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// The message about an event for its receiver.
///
/// - Source: Amazon's page "Event message structure".
final class EventMessage {
  /// Amazon's address for what the store does by itself. Libraries refuse an empty one.
  private static final String NO_CLIENT = "s3.amazonaws.com";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private EventMessage() {}

  @JsonNaming(LowerCamelCaseStrategy.class)
  private record Event(
      String eventVersion,
      String eventSource,
      String awsRegion,
      String eventTime,
      String eventName,
      Map<String, String> userIdentity,
      Map<String, String> requestParameters,
      Map<String, String> responseElements,
      S3 s3) {}

  @JsonNaming(LowerCamelCaseStrategy.class)
  private record S3(
      String s3SchemaVersion, String configurationId, Bucket bucket, Subject object) {}

  @JsonNaming(LowerCamelCaseStrategy.class)
  private record Bucket(String name, Map<String, String> ownerIdentity, String arn) {}

  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  private record Subject(
      String key,
      Optional<Long> size,
      @JsonProperty("eTag") Optional<String> etag,
      @JsonProperty("versionId") Optional<String> version,
      String sequencer) {}

  /// @throws java.util.NoSuchElementException if the event has no note
  static byte[] of(QueuedEvent event, EventReceiver.Format format, SealedEtags etags) {
    EventNote note = event.note().orElseThrow();
    Optional<EventNote.Shown> shown = note.shown().or(() -> stored(event.facts()));
    String name = String.valueOf(event.path().container());
    Bucket bucket =
        new Bucket(name, Map.of("principalId", event.path().account()), "arn:aws:s3:::" + name);
    Event record =
        new Event(
            note.kind().text().startsWith("Lifecycle") ? "2.3" : "2.1",
            "aws:s3",
            "",
            TIME.format(event.time()),
            note.kind().text(),
            Map.of("principalId", note.user()),
            Map.of("sourceIPAddress", note.address().isEmpty() ? NO_CLIENT : note.address()),
            ImmutableMap.of("x-amz-request-id", note.request(), "x-amz-id-2", note.request()),
            new S3("1.0", note.rule(), bucket, object(event, shown, etags)));
    Object message =
        switch (format) {
          case AMAZON -> Map.of("Records", List.of(record));
          case MINIO ->
              MinioMessage.of(
                  event, shown.flatMap(EventNote.Shown::type), Json.MAPPER.valueToTree(record));
        };
    return Json.text(message).getBytes(StandardCharsets.UTF_8);
  }

  private static Subject object(
      QueuedEvent event, Optional<EventNote.Shown> shown, SealedEtags etags) {
    String version = shown.map(EventNote.Shown::version).orElse(version(event.facts()));
    return new Subject(
        PercentCoding.encodePath(String.valueOf(event.path().object())).replace("%20", "+"),
        shown.map(EventNote.Shown::size),
        shown
            .map(EventNote.Shown::etag)
            .flatMap(
                etag ->
                    SealedHash.isSealed(etag) ? etags.open(event.path(), etag) : Optional.of(etag)),
        Optional.of(version).filter(id -> !id.isEmpty()),
        sequencer(event.at()));
  }

  /// The new body that a device has stored with the event, if any.
  private static Optional<EventNote.Shown> stored(Map<String, String> facts) {
    return Optional.ofNullable(facts.get("Size"))
        .map(
            size ->
                new EventNote.Shown(
                    Long.parseLong(size),
                    S3Etags.ofRow(facts.getOrDefault("Etag", "")),
                    version(facts),
                    Optional.ofNullable(facts.get("Type"))));
  }

  private static String version(Map<String, String> facts) {
    return facts.getOrDefault("Version", "");
  }

  /// Of two events of one object, the later one has the greater text.
  private static String sequencer(Timestamp at) {
    return String.format(Locale.ROOT, "%016X%016X", at.ticks(), at.offset());
  }
}
