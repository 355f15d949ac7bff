package org.martlet.storageservice.mirror.martlet;

import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.mirror.NameRecords;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.VersionState;

/// One name as the source has just read it, and the offers that follow from that.
///
/// - Threads: one; blocks.
record Sighting(
    NameRecords records,
    NamePast past,
    ContainerInfo bucket,
    InstantSource clock,
    Timestamp lookedAt,
    ObjectHead current) {
  /// Reads the name's current version.
  static Sighting of(NameRecords records, NamePast past, ContainerInfo bucket, InstantSource clock)
      throws InterruptedException {
    Timestamp now = Timestamp.of(clock.instant());
    return new Sighting(records, past, bucket, clock, now, records.look(Optional.empty()));
  }

  static boolean exists(ObjectHead head) {
    return head.isLive() || head.isMarker();
  }

  ObjectHead look(VersionId version) throws InterruptedException {
    return exists(current) && current.version().equals(version)
        ? current
        : records.look(Optional.of(version));
  }

  Identity.Twin find(Identity version) throws InterruptedException {
    return version.find(this::look, past);
  }

  /// The record of a version, or the one in which it has come back. The tombstone in between must
  /// not travel.
  Identity.Twin find(VersionId version) throws InterruptedException {
    ObjectHead head = look(version);
    var own = new Identity.Twin(version, head);
    Identity.Twin twin =
        new Identity(version.moment(), Timestamp.ZERO, "")
            .find(other -> other.equals(version) ? head : look(other), past);
    return twin.exists() ? twin : own;
  }

  Coverage coverage(Subject subject, ObjectHead head) {
    return new Coverage(subject, head, bucket);
  }

  /// Whether the current version is so by a choice that travels.
  boolean isChosen(Subject subject) {
    Timestamp at = current.madeCurrent();
    return at.isAfter(VersionState.placeOf(current))
        && (subject.ruleAt(at).isPresent()
            || (current.isLive() && subject.ruleFor(current).isPresent()));
  }

  Offer offer(Subject subject, ObjectHead head, Offer.Terms terms, Timestamp chosenAt)
      throws InterruptedException {
    boolean isHidden =
        head.isLive()
            && current.isMarker()
            && VersionState.placeOf(current).isAfter(head.data())
            && subject.sends(current);
    return new Offer(
        subject.name(),
        records.describe(subject.version().orElseThrow(), head),
        terms,
        isHidden ? Optional.of(records.describe(current.version(), current)) : Optional.empty(),
        chosenAt,
        Optional.empty(),
        lookedAt);
  }

  /// Asks the destination what is current there. There must be a current version here.
  Receipt askForCurrent(Channel channel, Subject subject, Offer.Terms terms)
      throws SourceFault, InterruptedException {
    Timestamp chosenAt = isChosen(subject) ? current.madeCurrent() : Timestamp.ZERO;
    Receipt receipt =
        channel.ask(
            new Message.Compare(
                offer(subject.of(current.version(), false), current, terms, chosenAt), true));
    // A later version may have arrived there, and must not look like a stale one.
    ObjectHead now = records.look(Optional.empty());
    if (!now.version().equals(current.version())
        || !now.data().equals(current.data())
        || !now.madeCurrent().equals(current.madeCurrent())) {
      throw Delivery.changed();
    }
    return receipt;
  }
}
