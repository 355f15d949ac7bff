package org.martlet.storageservice.object;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.event.EventKind;
import org.martlet.common.event.EventNote;
import org.martlet.common.event.EventRules;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.S3Etags;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Origin;

/// Tells devices to store an event with a change, if the container's rules ask for one, and entries
/// for its mirrors.
///
/// @param rules the container's rules
/// @param origin the origin of the change
/// @param request the request's id
record ObjectEvents(EventRules rules, Origin origin, String request, List<Mirror> mirrors) {
  /// For containers without rules for events and without mirrors.
  static final ObjectEvents NONE = new ObjectEvents(EventRules.NONE, Origin.CLUSTER, "", List.of());

  static ObjectEvents of(ContainerInfo container, Caller caller) {
    String rules = container.header(ListingAttributes.EVENT_RULES);
    return rules == null
        ? ofCopy(container)
        : new ObjectEvents(
            EventRules.parse(rules),
            caller.origin(),
            caller.transactionId(),
            container.mirrors().all());
  }

  /// For a change that notifies nobody, but travels on.
  static ObjectEvents ofCopy(ContainerInfo container) {
    List<Mirror> mirrors = container.mirrors().all();
    return mirrors.isEmpty()
        ? NONE
        : new ObjectEvents(EventRules.NONE, Origin.CLUSTER, "", mirrors);
  }

  /// The queues that get an entry for a change of this name.
  List<QueueId> queues(ObjectPath object) {
    return mirrors.isEmpty()
        ? List.of()
        : mirrors.stream()
            .filter(mirror -> !mirror.broken() && mirror.concerns(String.valueOf(object.object())))
            .map(mirror -> QueueId.parse(mirror.id()))
            .toList();
  }

  /// The queues that the container has for a name by now, and that these events lack.
  List<QueueId> missedIn(ContainerInfo now, ObjectPath object) {
    return now.mirrors().all().equals(mirrors)
        ? List.of()
        : ofCopy(now).queues(object).stream()
            .filter(queue -> !queues(object).contains(queue))
            .toList();
  }

  /// The change with its queues. What a mirror notes about its own work queues nothing.
  DeviceChange queued(ObjectPath object, DeviceChange change) {
    boolean isNote =
        change.command() instanceof DeviceCommand.SetRegisters set
            && Register.SENT.containsAll(set.registers().keySet());
    return mirrors.isEmpty() || isNote ? change : change.withMirrors(queues(object));
  }

  /// The event for the devices; empty if no rule asks for one.
  Optional<String> text(EventKind kind, ObjectPath object) {
    return note(kind, object).map(EventNote::text);
  }

  /// The same for making a version current, which counts as a copy.
  ///
  /// @param version its attributes as they are stored
  /// @param seal hides the ETag of an encrypted version, because devices store the event
  Optional<String> textOfChoice(ObjectPath object, Headers version, UnaryOperator<String> seal) {
    return note(EventKind.CREATED_BY_COPY, object)
        .map(note -> note.showing(shown(version, seal)).text());
  }

  private static EventNote.Shown shown(Headers version, UnaryOperator<String> seal) {
    String name = ObjectHead.of(version).versionName();
    String wire = version.getOr("Content-Type", "");
    String text = PercentCoding.utf8(wire.getBytes(StandardCharsets.ISO_8859_1));
    return new EventNote.Shown(
        ContainerInfo.number(
            version.getOr(Attributes.SLO_SIZE, version.getOr("Content-Length", ""))),
        seal.apply(S3Etags.ofRow(version.getOr(Attributes.LISTED_ETAG, version.getOr("ETag", "")))),
        name.equals(ObjectVersions.UNVERSIONED) ? "" : name,
        Optional.of(text == null ? wire : text).filter(EventNote.Shown::fits));
  }

  private Optional<EventNote> note(EventKind kind, ObjectPath object) {
    return rules
        .find(kind, String.valueOf(object.object()))
        .map(
            rule ->
                new EventNote(
                    kind, rule.id(), rule.receiver(), origin.user(), origin.address(), request));
  }
}
