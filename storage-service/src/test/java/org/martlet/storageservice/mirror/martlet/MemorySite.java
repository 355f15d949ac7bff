package org.martlet.storageservice.mirror.martlet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.mirror.Replica;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Stamped;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.VersionState;
import org.martlet.storageservice.object.Retention;

/// A bucket with one name, its clients, and a mirror. The sender and the receiver are the real
/// ones; the queue, the walk and the horizon are models.
final class MemorySite {
  static final Duration RECLAIM_AGE = Duration.ofDays(7);
  private static final ObjectPath PATH = ObjectPath.object("AUTH_a", "b", "o");
  private static final ContainerInfo SETTINGS =
      ContainerInfo.of(Headers.of(ListingAttributes.OBJECT_LOCK, "ENABLED"));

  final MemoryName name;
  final List<Message.Ask> asked = new ArrayList<>();

  /// All that the destination has ever refused in a walk.
  final Set<VersionId> refused = new HashSet<>();

  final Headers settings = Headers.of(ListingAttributes.OBJECT_LOCK, "ENABLED");
  Mirror mirror;
  Channel line;
  Timestamp life = Timestamp.ZERO;

  /// When a client of this site has last made a version current.
  Timestamp restoredAt = Timestamp.ZERO;

  boolean isChoiceRefused;
  boolean consents;
  boolean locks;
  private final String id;

  MemorySite(char letter, InstantSource clock) {
    this.id = String.valueOf(letter).repeat(16);
    this.name = new MemoryName(clock, letter - 'a');
    settings.set(ListingAttributes.BUCKET_ID, id);
  }

  void mirrorTo(MemorySite other, Option... options) {
    Timestamp now = Timestamp.of(name.clock.instant());
    mirror =
        new Mirror(
            id,
            0,
            new MirrorTarget(MirrorTarget.Kind.MARTLET, "far", "", "", "b"),
            other.id,
            List.of(MirrorRule.forAll(options).addedAt(now)),
            now,
            now,
            0,
            false,
            Timestamp.ZERO);
    line =
        (ask, body) -> {
          asked.add(ask);
          return other.receive(this, ask);
        };
  }

  Message message(Message.Ask ask) {
    return new Message(id, PATH.account(), PATH.container(), ask);
  }

  Receipt receive(MemorySite from, Message.Ask ask) throws InterruptedException {
    var admission =
        new Admission(
            from.message(ask),
            UploadNames.bucketOf(PATH),
            SETTINGS,
            other -> false,
            any -> true,
            name.clock.instant());
    try {
      if (ask instanceof Message.Compare compare) {
        return appraisal(admission.of(compare.offer())).compare(compare.current());
      }
      var apply = (Message.Apply) ask;
      Appraisal appraisal = appraisal(admission.of(apply.offer()));
      Offer offer = appraisal.offer();
      return new Reception(appraisal, name)
          .apply(
              apply.withBody()
                  ? Optional.of(guard -> store(from, offer, guard))
                  : Optional.empty());
    } catch (Failure failure) {
      return Receiver.receipt(failure);
    }
  }

  private Appraisal appraisal(Offer offer) throws InterruptedException {
    return Appraisal.of(name, name, offer, consents, life, name.clock);
  }

  private void store(MemorySite from, Offer offer, Runnable guard) {
    Timestamp clock = offer.state().clock();
    name.meanwhile.run();
    guard.run();
    var replica = new Replica(clock.ticks(), from.id, Timestamp.of(name.clock.instant()));
    Headers attributes = offer.content().attributes(clock).set(Attributes.REPLICA, replica.text());
    if (!offer.state().foreignId().isEmpty()) {
      attributes.set(Attributes.FOREIGN_ID, offer.state().foreignId());
    }
    name.pin(offer.state());
    name.put(offer.state().version(), clock, offer.content().payload().etag(), attributes);
  }

  VersionId put(String... fields) {
    Timestamp at = name.next(locks);
    put(new VersionId(at), at, fields);
    return new VersionId(at);
  }

  void put(VersionId version, Timestamp at, String... fields) {
    name.put(
        version,
        at,
        Md5.hex((id + at).getBytes(UTF_8)),
        Headers.of(fields).set("Content-Type", "a/b"));
  }

  VersionId delete() {
    return hide(name.next(false));
  }

  VersionId hide(Timestamp at) {
    name.merge(new MemoryName.Held(new VersionId(at), VersionState.Kind.MARKER, at));
    return new VersionId(at);
  }

  void remove(VersionId version) {
    name.merge(new MemoryName.Held(version, VersionState.Kind.REMOVED, name.next(false)));
  }

  void restore(VersionId version) {
    restoredAt = name.next(false);
    name.makeCurrent(version, restoredAt);
  }

  void post(VersionId version, String... fields) {
    name.replaceMetadata(version, name.next(false), Headers.of(fields).set("Content-Type", "a/b"));
  }

  void set(VersionId version, Register kind, String value) {
    name.register(version, kind, new Stamped(name.next(false), value));
  }

  /// An extension keeps the clock.
  void retain(VersionId version, int days) {
    ObjectHead head = name.head(version);
    String value =
        new Retention(false, name.clock.instant().plus(Duration.ofDays(days)).getEpochSecond())
            .stored();
    boolean isLonger = value.compareTo(head.register(Register.RETENTION)) > 0;
    name.register(
        version,
        Register.RETENTION,
        new Stamped(
            isLonger
                ? Timestamp.max(head.data(), head.registerClock(Register.RETENTION))
                : name.next(false),
            value));
  }

  boolean owes(VersionId version) {
    return mirror != null
        && name.head(version).isLive()
        && ReplicationStatus.isOwed(List.of(mirror), PATH.object(), name.head(version));
  }

  Sent send(VersionId version) throws SourceFault, InterruptedException {
    return send(Optional.of(version), true);
  }

  Sent send(Optional<VersionId> version, boolean isQueued)
      throws SourceFault, InterruptedException {
    return new Delivery(sighting(), line).send(new Subject(mirror, PATH, version, isQueued));
  }

  Compared compare(Optional<VersionId> version) throws SourceFault, InterruptedException {
    return new Inquiry(sighting(), line).compare(new Subject(mirror, PATH, version, false));
  }

  void resync() throws SourceFault, InterruptedException {
    mirror = mirror.withProgress(mirror.round() + 1, false, Timestamp.ZERO);
    walk();
  }

  private Sighting sighting() throws InterruptedException {
    return Sighting.of(name, name, ContainerInfo.of(settings), name.clock);
  }

  /// @return what the destination refuses
  Set<VersionId> walk() throws SourceFault, InterruptedException {
    Timestamp until = Timestamp.of(name.clock.instant().minus(Duration.ofDays(2)));
    Set<VersionId> found = new HashSet<>();
    for (VersionId version : List.copyOf(name.records.descendingKeySet())) {
      if (send(Optional.of(version), false).kind() == Sent.Kind.REFUSED) {
        found.add(version);
        refused.add(version);
      }
    }
    isChoiceRefused = send(Optional.empty(), false).kind() == Sent.Kind.REFUSED;
    mirror = mirror.withProgress(mirror.round(), false, until);
    return found;
  }

  void reclaim(Timestamp horizon) {
    name.records
        .values()
        .removeIf(
            held ->
                !held.exists()
                    && held.clock.toInstant().plus(RECLAIM_AGE).isBefore(horizon.toInstant()));
  }
}
