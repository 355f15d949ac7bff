package org.martlet.common.event;

import com.google.common.primitives.Longs;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.martlet.common.http.QueryString;

/// The known facts about an event when its change is sent to the devices. The devices store them
/// beside the change until the receiver has the event.
///
/// @param kind the kind of the event
/// @param rule the id of the rule that selected it
/// @param receiver the name of an [EventReceiver]
/// @param user the user who made the request; may be empty
/// @param address of the client; empty if the cluster makes the change itself
/// @param request the id of the request
/// @param time when it happened; empty if the clock of the change tells that. What the cluster
///     removes by itself gets an earlier clock.
/// @param shown the version that the change makes current, which devices need not have
public record EventNote(
    EventKind kind,
    String rule,
    String receiver,
    String user,
    String address,
    String request,
    Optional<Instant> time,
    Optional<Shown> shown) {
  /// What an event shows of an object.
  ///
  /// @param version empty if it was written without versioning
  /// @param type the content type; empty if it is unknown
  public record Shown(long size, String etag, String version, Optional<String> type) {
    private static final int MAX_TYPE_BYTES = 1024;

    /// Whether a content type is short enough for a header, and for a page of the queue.
    public static boolean fits(String type) {
      return !type.isEmpty() && type.getBytes(StandardCharsets.UTF_8).length <= MAX_TYPE_BYTES;
    }
  }

  public EventNote(
      EventKind kind, String rule, String receiver, String user, String address, String request) {
    this(kind, rule, receiver, user, address, request, Optional.empty(), Optional.empty());
  }

  public EventNote at(Instant moment) {
    return new EventNote(kind, rule, receiver, user, address, request, Optional.of(moment), shown);
  }

  public EventNote showing(Shown object) {
    return new EventNote(kind, rule, receiver, user, address, request, time, Optional.of(object));
  }

  /// The note as a header's value in ASCII.
  public String text() {
    QueryString fields =
        QueryString.empty()
            .add("event", kind.text())
            .add("rule", rule)
            .add("receiver", receiver)
            .add("user", user)
            .add("address", address)
            .add("request", request);
    time.ifPresent(moment -> fields.add("time", Long.toString(moment.toEpochMilli())));
    shown.ifPresent(
        object ->
            fields
                .add("size", Long.toString(object.size))
                .add("etag", object.etag)
                .add("version", object.version));
    shown.flatMap(Shown::type).ifPresent(type -> fields.add("type", type));
    return fields.toString();
  }

  /// Reads the result of [#text]; empty if its kind is unknown.
  public static Optional<EventNote> parse(String text) {
    QueryString fields = QueryString.parse(text);
    Optional<String> type = Optional.ofNullable(fields.get("type"));
    Optional<Shown> shown =
        number(fields, "size")
            .map(
                size ->
                    new Shown(size, fields.getOr("etag", ""), fields.getOr("version", ""), type));
    return EventKind.of(fields.getOr("event", ""))
        .map(
            kind ->
                new EventNote(
                    kind,
                    fields.getOr("rule", ""),
                    fields.getOr("receiver", ""),
                    fields.getOr("user", ""),
                    fields.getOr("address", ""),
                    fields.getOr("request", ""),
                    number(fields, "time").map(Instant::ofEpochMilli),
                    shown));
  }

  private static Optional<Long> number(QueryString fields, String name) {
    return Optional.ofNullable(Longs.tryParse(fields.getOr(name, "")));
  }
}
