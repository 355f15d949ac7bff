package org.martlet.background.event;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.event.EventNote;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// An event that waits on a device.
///
/// @param id its name for its device and for other replicas
/// @param at the clock of the change
/// @param note from the request that made the change; empty if it has a later release's form
/// @param facts additions of the device: `Size`, `Etag` and `Type` of a new body, `Version`
public record QueuedEvent(
    String id,
    ObjectPath path,
    int policy,
    Timestamp at,
    Optional<EventNote> note,
    Map<String, String> facts) {
  public QueuedEvent {
    facts = Map.copyOf(facts);
  }

  /// When it happened.
  Instant time() {
    return note.flatMap(EventNote::time).orElseGet(at::toInstant);
  }

  /// The name of its receiver; empty if unknown.
  String receiver() {
    return note.map(EventNote::receiver).orElse("");
  }
}
