package org.martlet.storageservice.mirror.martlet;

import java.util.List;
import java.util.Optional;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.content.ManifestReader;
import org.martlet.storageservice.mirror.Subject;

/// Keeps a manifest or a symlink from counting as replicated while the destination lacks the
/// objects to which it refers.
///
/// - Source: `docs/adr/0092-protection-travels.md`.
record ReferentCheck(MartletDestination destination, Caller caller, Subject subject) {
  /// Returns a channel whose receipts also count the referents of each offered version.
  Channel channel(Sighting here) {
    Channel channel = destination.channel(caller, subject);
    return (ask, body) -> {
      Receipt receipt = channel.exchange(ask, body);
      Offer offer =
          switch (ask) {
            case Message.Apply apply -> apply.offer();
            case Message.Compare compare when !compare.current() -> compare.offer();
            default -> null;
          };
      if (offer == null || offer.state().content().isEmpty() || !offer.content().refers()) {
        return receipt;
      }
      boolean isThere =
          switch (receipt.kind()) {
            case SAME, CHANGED -> true;
            case AHEAD -> !lacks(channel.ask(new Message.Compare(offer, true)));
            default -> false;
          };
      ObjectHead head = here.look(offer.state().version());
      if (!isThere || here.coverage(subject, head).isFromThere()) {
        return receipt;
      }
      boolean sends = ask instanceof Message.Apply;
      Receipt.Kind kind = sends ? Receipt.Kind.PARTLY : Receipt.Kind.ABSENT;
      return new ManifestReader(destination.local().store().layers().repair().cluster(), caller)
          .findReferent(subject.path(), head, (name, current) -> problem(name, current, sends))
          .map(text -> new Receipt(kind, text, receipt.shown(), List.of()))
          .orElse(receipt);
    };
  }

  private Optional<String> problem(ObjectPath name, ObjectHead current, boolean sends)
      throws InterruptedException {
    boolean isInBucket = UploadNames.bucketOf(name).equals(subject.bucket());
    if (!isInBucket && subject.mirror().target().remote().isEmpty()) {
      // Within one account, the replica refers to the same object as the original.
      return Optional.empty();
    }
    Optional<Subject> referent =
        (isInBucket ? Optional.of(subject.mirror()) : mirrorOf(name))
            .map(mirror -> new Subject(mirror, name, Optional.empty(), false))
            .filter(found -> found.mirror().concerns(found.name()));
    if (referent.isEmpty()) {
      return Optional.of(
          "Its segments or its target in the container %s are not replicated. Replicate them to the same remote, into a container of the same name."
              .formatted(name.container()));
    }
    try {
      if (!current.isLive() || isServed(referent.get(), sends)) {
        return Optional.empty();
      }
    } catch (SourceFault fault) {
      if (fault.kind() == SourceFault.Kind.UNAVAILABLE) {
        throw Failure.unavailable("the destination does not answer about a segment", fault);
      }
    }
    return Optional.of(
        "The destination lacks, or hides, its segments or its target in the container %s. Verify that container, whose rule may need ExistingObjectReplication."
            .formatted(name.container()));
  }

  /// Finds the mirror that sends a name to the place at which the replica looks for it.
  private Optional<Mirror> mirrorOf(ObjectPath name) {
    MirrorTarget own = subject.mirror().target();
    var wanted =
        new MirrorTarget(
            own.kind(),
            own.remote(),
            own.cluster(),
            own.account(),
            String.valueOf(name.container()));
    return destination.local().store().containers().info(name).mirrors().all().stream()
        .filter(mirror -> mirror.target().equals(wanted) && !mirror.broken())
        .findAny();
  }

  /// Sends a pending referent now, since a walk that waited for it might never reach it.
  private boolean isServed(Subject referent, boolean sends)
      throws SourceFault, InterruptedException {
    Sighting here = destination.sighting(caller, referent);
    ObjectHead head = here.current();
    if (!head.isLive()) {
      throw Delivery.changed();
    }
    Channel channel = destination.channel(caller, referent);
    Subject version = referent.of(head.version(), false);
    Receipt receipt = here.askForCurrent(channel, referent, Offer.Terms.NONE);
    Optional<ReplicationStatus> status =
        ReplicationStatus.by(version.mirror(), version.name(), head);
    if (lacks(receipt) && sends) {
      destination.send(caller, version);
      receipt = here.askForCurrent(channel, referent, Offer.Terms.NONE);
    } else if (lacks(receipt) && status.equals(Optional.of(ReplicationStatus.PENDING))) {
      throw new Failure(Failure.Kind.RIVAL, "One of its segments, or its target, is on its way.");
    }
    // Each site can have a version `null` of its own.
    Offer offer = here.offer(version, head, Offer.Terms.NONE, Timestamp.ZERO);
    return !lacks(receipt)
        && receipt.kind() == Receipt.Kind.SAME
        && (!head.version().isNull()
            || channel.ask(new Message.Compare(offer, false)).kind() != Receipt.Kind.REFUSED);
  }

  private static boolean lacks(Receipt aboutCurrent) {
    return aboutCurrent.shown().map(Shown::lacksOffered).orElse(true);
  }
}
