package org.martlet.storageservice.mirror.martlet;

import java.util.Optional;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.Replica;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.TagText;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.mirror.Stamped;
import org.martlet.storageservice.mirror.Subject;

/// What a mirror's rules and notes say about one record. It is pure.
record Coverage(Subject subject, ObjectHead head, ContainerInfo bucket) {
  /// Empty if the record does not travel.
  Optional<Offer.Terms> terms() {
    if (head.isLive()) {
      return ofBody();
    }
    Timestamp clock = head.data();
    VersionId version = subject.version().orElseThrow();
    // A delete marker that is younger than its id travels as a removal: it has replaced an expired
    // version, or is the substitute for a removed marker.
    if (head.isMarker() && (version.isNull() || clock.ticks() == version.moment().ticks())) {
      return subject
          .ruleAt(clock)
          .filter(rule -> subject.sends(head))
          .map(rule -> terms(rule, !isWalked(rule)));
    }
    return subject
        .ruleAt(clock)
        .filter(
            rule ->
                head.isKnown()
                    && clock.isAfter(bucket.life())
                    && rule.has(MirrorRule.Option.REMOVALS))
        .map(rule -> terms(rule, !isWalked(rule)));
  }

  /// Whether a walk has sent this delete marker, which has no register for a note.
  private boolean isWalked(MirrorRule rule) {
    return !(subject.isQueued() && takesOldClocks())
        && mirror().completeUntil().isAfter(Timestamp.max(head.data(), rule.added()));
  }

  /// Otherwise, an entry with an old clock has merely waited for long.
  private boolean takesOldClocks() {
    return (ForeignClock.is(head.data()) && BucketImport.of(bucket).isPresent())
        || bucket.mirrors().inflows().stream()
            .anyMatch(inflow -> !inflow.bucketId().equals(mirror().targetId()));
  }

  private Optional<Offer.Terms> ofBody() {
    if (!isGoingBack()) {
      return subject.ruleFor(head).map(rule -> terms(rule, !hasArrived()));
    }
    return ownRule().map(rule -> terms(rule, false));
  }

  private Optional<MirrorRule> ownRule() {
    return mirror().ruleFor(subject.name(), TagText.parse(head.register(Register.TAGS)));
  }

  private boolean has(MirrorRule.Option option) {
    return ownRule().filter(rule -> rule.has(option)).isPresent();
  }

  /// A resync brings versions back until its walk has ended, and later those that were refused.
  private Offer.Terms terms(MirrorRule rule, boolean creates) {
    boolean wasRefused = mirror().round() > 0 && note().isPresent() && !hasArrived();
    return new Offer.Terms(
        creates,
        rule.has(MirrorRule.Option.REMOVALS),
        rule.storageClass(),
        rule.kmsKey(),
        creates && (isResyncing() || wasRefused));
  }

  boolean isResyncing() {
    return mirror().round() > 0 && mirror().completeUntil().equals(Timestamp.ZERO);
  }

  /// A delete marker does not tell who wrote it. A resync undoes removals at the destination
  /// anyway, but not those that may be on their way here.
  boolean uncovers() {
    return isResyncing()
        && bucket.mirrors().inflows().stream()
            .noneMatch(inflow -> inflow.bucketId().equals(mirror().targetId()));
  }

  /// Whether it is a replica whose changes must not reach its source.
  boolean withholdsChanges() {
    return isGoingBack() && !has(MirrorRule.Option.REPLICA_CHANGES);
  }

  boolean isFromThere() {
    return Replica.of(head)
        .filter(replica -> replica.from().equals(mirror().targetId()))
        .isPresent();
  }

  /// Whether only its changes travel. After a resync, a replica is offered whole to its source,
  /// once.
  boolean isGoingBack() {
    return head.isLive()
        && isFromThere()
        && (mirror().round() == 0 || hasArrived() || subject.ruleFor(head).isEmpty());
  }

  /// Whether the destination is known to have had this state.
  boolean isSettled() {
    if (!head.isLive()) {
      return false;
    }
    boolean isAsItCame =
        head.metadata().ticks() == head.data().ticks()
            && Register.OF_CLIENTS.stream().allMatch(this::isAsItCame);
    // Its tombstone will not have the id, so the destination must learn of this record before.
    boolean isKnownThere = head.foreignId().isEmpty() || !has(MirrorRule.Option.REMOVALS);
    return (isGoingBack() && isKnownThere && (isAsItCame || withholdsChanges()))
        || note().equals(Optional.of(note(SentNote.Result.SENT)));
  }

  private boolean isAsItCame(Register kind) {
    Stamped set = Stamped.of(head, kind);
    return kind.isLock()
        ? !head.has(kind) || Stamped.followed(head, kind).equals(Optional.of(set))
        : set.clock().equals(head.data());
  }

  /// Whether the destination probably lacks the body.
  boolean isUntried() {
    return !isFromThere() && head.register(mirror().register()).isEmpty();
  }

  /// Empty if there is nothing new to note.
  Optional<SentNote> noteAfter(Receipt receipt) {
    SentNote.Result result =
        switch (receipt.kind()) {
          case REFUSED -> hasArrived() ? SentNote.Result.PARTLY : SentNote.Result.FAILED;
          case PARTLY -> SentNote.Result.PARTLY;
          // A loss that a comparison has noted lasts until the body is sent again.
          case ABSENT -> note().map(SentNote::result).orElse(SentNote.Result.SENT);
          default -> SentNote.Result.SENT;
        };
    return Optional.of(note(result))
        .filter(next -> head.isLive() && !withholdsChanges() && !note().equals(Optional.of(next)));
  }

  /// For a version that the destination has had, and lacks.
  Optional<SentNote> noteOfLoss() {
    return hasArrived() ? noteAfter(new Receipt(Receipt.Kind.PARTLY, "")) : Optional.empty();
  }

  private boolean hasArrived() {
    return note().filter(SentNote::hasArrived).isPresent();
  }

  private Optional<SentNote> note() {
    return SentNote.of(mirror(), head);
  }

  private SentNote note(SentNote.Result result) {
    return new SentNote(SentNote.stateOf(head), result, "");
  }

  private Mirror mirror() {
    return subject.mirror();
  }
}
