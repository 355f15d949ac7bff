package org.martlet.storageservice.mirror.martlet;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.Choice;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.NameRecords;
import org.martlet.storageservice.mirror.Stamped;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.mirror.VersionState;

/// Carries out the [Plan] for one admitted offer, and sees to it that the name shows nothing that
/// the source has deleted. It reads a few records, however many versions the name has.
final class Reception {
  /// Tombstones are kept for a day longer than a mirror needs them. An hour of that is a margin for
  /// clocks: this site may be behind the source by as much as a signature allows.
  private static final Duration SLOWEST = Duration.ofHours(23);

  /// Lifecycle rules count in days, so a date within this time does not hasten them much.
  private static final Duration RECENT = Duration.ofHours(6);

  /// How often a removed delete marker is replaced.
  private static final int SUBSTITUTES = 16;

  private final Appraisal appraisal;
  private final NameRecords records;
  private final NameWrites writes;
  private final Offer offer;
  private final boolean consents;
  private final InstantSource clock;

  Reception(Appraisal appraisal, NameWrites writes) {
    this.appraisal = appraisal;
    this.records = appraisal.records();
    this.writes = writes;
    this.offer = appraisal.offer();
    this.consents = appraisal.consents();
    this.clock = appraisal.clock();
  }

  /// Stores the body of the offer.
  @FunctionalInterface
  interface Payload {
    /// @param guard to run after the last byte; it throws if the body must not be committed
    void store(Runnable guard) throws InterruptedException;
  }

  Receipt apply(Optional<Payload> body) throws InterruptedException {
    mustBeFresh();
    ObjectHead head = appraisal.head();
    Plan plan = appraisal.plan(head);
    Receipt receipt = carryOut(plan, head, body);
    boolean isNew =
        plan.steps().contains(Plan.Step.CREATE) && receipt.kind() == Receipt.Kind.CHANGED;
    if (!isNew && Timestamp.max(head.madeCurrent(), offer.chosenAt()).equals(Timestamp.ZERO)) {
      return receipt;
    }
    // A choice outranks versions that arrive later, and only the source knows whether it should.
    ObjectHead current = records.lookForCopy(Optional.empty());
    return current.madeCurrent().isAfter(VersionState.placeOf(current))
            || offer.chosenAt().isAfter(Timestamp.ZERO)
        ? receipt.with(appraisal.shown(current))
        : receipt;
  }

  private Receipt carryOut(Plan plan, ObjectHead head, Optional<Payload> body)
      throws InterruptedException {
    if (plan.steps().contains(Plan.Step.CREATE) && offer.state().content().isPresent()) {
      return body.isPresent() ? create(head, body.get()) : new Receipt(Receipt.Kind.NEEDS_BODY, "");
    }
    if (offer.state().kind() == VersionState.Kind.REMOVED && consents) {
      Optional<Receipt> waiting = uncover(head, plan);
      if (waiting.isPresent()) {
        return waiting.get();
      }
    }
    run(plan, head);
    boolean isThere =
        (Sighting.exists(head) || plan.steps().contains(Plan.Step.CREATE))
            && offer.state().exists()
            && plan.receipt().kind() != Receipt.Kind.REFUSED;
    // The source's tombstone will have only the clock of its own record.
    var there = new VersionId(appraisal.offered().moment());
    if (isThere && !there.equals(version()) && ForeignClock.is(there.moment())) {
      writes.alias(there, version());
    }
    boolean isChosen = isThere && choose();
    return isChosen && plan.receipt().kind() == Receipt.Kind.SAME
        ? Receipt.CHANGED
        : plan.receipt();
  }

  private Receipt create(ObjectHead before, Payload body) throws InterruptedException {
    keepHidden();
    displaceBelow(offer.state().clock());
    Instant looked = clock.instant();
    body.store(
        () -> {
          mustBeFresh();
          // Of two bodies with one clock, devices would keep the one with the greater ETag.
          boolean isSlow = clock.instant().isAfter(looked.plusSeconds(1));
          if (isSlow
              && !Failure.ifInterrupted(() -> look(version())).data().equals(before.data())) {
            throw new Failure(Failure.Kind.RIVAL, "Another copy of the version was quicker.");
          }
        });
    keepHidden();
    if (version().isNull() && offer.terms().revives() && !look(version()).isKnown()) {
      return new Receipt(
          Receipt.Kind.REFUSED, "The destination has lost a later version null. Delete it there.");
    }
    // A PUT gives all its values the clock of the body.
    VersionContent content = offer.content();
    if (Stream.of(
            content.modified(),
            content.register(Register.TAGS).clock(),
            content.register(Register.ACL).clock())
        .anyMatch(set -> set.isAfter(offer.state().clock()))) {
      ObjectHead stored = look(version());
      if (stored.isLive()) {
        run(appraisal.plan(stored), stored);
      }
    }
    choose();
    return Receipt.CHANGED;
  }

  private void run(Plan plan, ObjectHead head) throws InterruptedException {
    for (Plan.Step step : plan.steps()) {
      switch (step) {
        case CREATE -> mark(offer.state());
        case REMOVE -> remove(version(), head);
        case METADATA -> post(head);
        case TAGS -> writes.set(head, Register.TAGS, offer.content().register(Register.TAGS));
        case ACL -> writes.set(head, Register.ACL, offer.content().register(Register.ACL));
        case LOCKS -> lock();
      }
    }
  }

  /// When the source has carried out an expiry, its delete marker must be here before the expiry
  /// ends.
  private void post(ObjectHead head) throws InterruptedException {
    if (head.hideAt() > 0) {
      keepHidden();
    }
    if (offer.content().metadata().containsKey(VersionContent.EXPIRY)) {
      displace(head);
    }
    writes.post(version(), offer.content());
  }

  private void lock() throws InterruptedException {
    if (version().isLockable()) {
      writes.decide(
          version(),
          now ->
              new LockChanges(offer.content(), kind -> Stamped.of(now, kind))
                  .due(consents && offer.terms().weakens()));
    }
  }

  private void remove(VersionId version, ObjectHead head) throws InterruptedException {
    Timestamp at = offer.state().clock();
    if (!LockChanges.lifted(head, at, clock.instant()).isEmpty()) {
      writes.decide(version, now -> LockChanges.lifted(now, at, clock.instant()));
    }
    writes.remove(
        version,
        at.isAfter(head.data()) ? at : head.data().nextTick(),
        offer.state().kind() == VersionState.Kind.MARKER);
  }

  @CanIgnoreReturnValue
  private boolean choose() throws InterruptedException {
    Timestamp at = offer.chosenAt();
    if (at.equals(Timestamp.ZERO)) {
      return false;
    }
    ObjectHead current = records.lookForCopy(Optional.empty());
    Timestamp known = current.madeCurrent();
    if (!at.isAfter(known) && !LockableVersion.isSameWrite(at, known)) {
      writes.remember(new Choice(at, version().moment()));
      return false;
    }
    // A source whose chosen version is gone names its newest one, and may get a newer one later.
    if (!at.isAfter(known) && offer.state().place().isAfter(VersionState.placeOf(current))) {
      at = new Timestamp(known.ticks(), known.offset() + 1);
    }
    if (!at.isAfter(known)) {
      return false;
    }
    List<Choice> earlier = known.equals(Timestamp.ZERO) ? List.of() : appraisal.past().choices();
    if (!earlier.isEmpty()) {
      writes.remember(earlier.getLast());
    }
    displaceBelow(at);
    writes.choose(version(), at);
    return true;
  }

  /// Puts the source's delete marker in front of a version that would be current here. If lifecycle
  /// rules have removed that marker while it hid nothing, a substitute goes just above it.
  private void keepHidden() throws InterruptedException {
    if (offer.hiddenBy().isEmpty()) {
      return;
    }
    ObjectHead current = records.lookForCopy(Optional.empty());
    if ((current.isLive() || current.isMarker())
        && VersionState.placeOf(current).ticks() > offer.state().clock().ticks()) {
      return;
    }
    VersionState marker = offer.hiddenBy().get();
    for (int i = 0; i <= SUBSTITUTES; i++) {
      ObjectHead there = look(marker.version());
      if (!there.isKnown()) {
        mark(marker);
      }
      if (!there.isKnown()
          || (there.isMarker() && VersionState.placeOf(there).isAfter(offer.state().clock()))) {
        return;
      }
      marker = substitute(marker.place());
    }
    throw new Failure(
        Failure.Kind.INVALID,
        "The delete marker in front of this version was removed too often at the destination.");
  }

  /// Its clock is the present, and later than its id. So the mirrors of this bucket send it
  /// wherever they send the removal of the first marker, however old that marker was.
  private VersionState substitute(Timestamp marker) {
    Timestamp now = Timestamp.max(Timestamp.of(clock.instant()), marker.nextTick());
    return VersionState.marker(
        justAbove(marker), new Timestamp(now.ticks(), LockableVersion.offset(1, false)));
  }

  private static Timestamp justAbove(Timestamp marker) {
    return new Timestamp(marker.ticks(), marker.offset() + (1 << Short.SIZE));
  }

  /// Prepares the removal of a delete marker, or removes its substitute.
  ///
  /// @return the receipt, if the source must first look at the version that it hides
  private Optional<Receipt> uncover(ObjectHead head, Plan plan) throws InterruptedException {
    if (head.isMarker() || head.isLive()) {
      return head.isMarker() && !plan.steps().isEmpty() ? hidden(version()) : Optional.empty();
    }
    // The same tombstone is this side's own removal, which has come back.
    if (version().isNull() || version().isLockable() || head.data().equals(offer.state().clock())) {
      return Optional.empty();
    }
    VersionId next = version();
    for (int i = 0; i < SUBSTITUTES; i++) {
      next = new VersionId(justAbove(next.moment()));
      ObjectHead there = look(next);
      if (there.isMarker()) {
        Optional<Receipt> waiting = hidden(next);
        if (waiting.isEmpty()) {
          remove(next, there);
        }
        return waiting;
      }
      if (!there.isKnown()) {
        break;
      }
    }
    return Optional.empty();
  }

  private Optional<Receipt> hidden(VersionId marker) throws InterruptedException {
    return records
        .bodyBelow(marker)
        .filter(below -> !offer.uncovers().equals(Optional.of(below.moment())))
        .map(below -> new Receipt(Receipt.Kind.HIDES, below.toString()));
  }

  private void mark(VersionState marker) throws InterruptedException {
    displaceBelow(marker.place());
    writes.mark(marker);
  }

  /// A version is noncurrent since the date of its successor. With an old one, a source could have
  /// the lifecycle rules here remove it at once.
  private void displaceBelow(Timestamp successor) throws InterruptedException {
    if (successor.toInstant().plus(RECENT).isAfter(clock.instant())) {
      return;
    }
    ObjectHead current = records.lookForCopy(Optional.empty());
    if (current.isKnown()) {
      if (current.madeCurrent().isAfter(VersionState.placeOf(current))) {
        displace(current);
      }
      Optional<VersionId> below = records.bodyBelow(new VersionId(successor));
      if (below.isPresent()) {
        displace(look(below.get()));
      }
    }
  }

  private void displace(ObjectHead version) throws InterruptedException {
    if (version.isLive()) {
      writes.displace(version, Timestamp.of(clock.instant()));
    }
  }

  private void mustBeFresh() {
    if (offer.lookedAt().toInstant().plus(SLOWEST).isBefore(clock.instant())) {
      throw new Failure(
          Failure.Kind.RIVAL,
          "The copy has taken over 23 hours, or the clock of the source is behind.");
    }
  }

  private VersionId version() {
    return offer.state().version();
  }

  private ObjectHead look(VersionId version) throws InterruptedException {
    return records.lookForCopy(Optional.of(version));
  }
}
