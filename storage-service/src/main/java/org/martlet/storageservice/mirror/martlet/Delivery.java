package org.martlet.storageservice.mirror.martlet;

import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.Choice;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.mirror.NameRecords;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.mirror.VersionState;

/// Sends one [Subject]: decides whether the rules want it at the destination, offers
/// its state, and notes the result.
///
/// - Cost: a new version of up to [#EAGER] bytes takes one round trip; one that is `COMPLETED`,
///   none.
/// - Threads: one; blocks.
final class Delivery {
  /// A longer body waits until the destination has asked for it.
  static final int EAGER = 1 << 20;

  /// The most versions that one removal of a delete marker removes first. Another attempt goes on.
  private static final int MAX_BEHIND = 100;

  static final String CUSTOMER_KEY =
      "It is encrypted with a customer-provided key (SSE-C), which the cluster does not have.";
  static final String GONE_THERE =
      "The destination no longer has the version that is current here. 'martlet mirror resync' sends it again.";

  private final Sighting here;
  private final NameRecords records;
  private final ObjectHead current;
  private final Channel channel;
  private long bytes;
  private boolean isConverging;

  Delivery(Sighting here, Channel channel) {
    this.here = here;
    this.records = here.records();
    this.current = here.current();
    this.channel = channel;
  }

  Sent send(Subject subject) throws SourceFault, InterruptedException {
    if (subject.version().isEmpty()) {
      return worse(choice(subject), earlierChoices(subject));
    }
    Identity.Twin own = here.find(subject.version().get());
    if (!own.version().equals(subject.version().get())) {
      return Sent.NOTHING;
    }
    Sent sent = send(subject, own.head(), Timestamp.ZERO);
    if (own.exists()) {
      // No note tells whether its source still has a replica, or whether a removal was missed.
      Coverage coverage = here.coverage(subject, current);
      boolean isInDoubt =
          !subject.isQueued()
              && own.version().equals(current.version())
              && (coverage.isGoingBack() || coverage.isResyncing());
      return isInDoubt
          ? worse(sent, converge(subject, coverage.isGoingBack(), Optional.empty()))
          : sent;
    }
    // A removal can bring a choice into force again.
    return worse(worse(sent, choice(subject)), afterRemoval(subject, own, sent));
  }

  private static Sent worse(Sent one, Sent other) {
    return one.kind().compareTo(other.kind()) >= 0 ? one : other;
  }

  private Sent choice(Subject subject) throws SourceFault, InterruptedException {
    return here.isChosen(subject)
        ? send(subject.of(current.version(), true), current, current.madeCurrent())
        : Sent.NOTHING;
  }

  /// A restore at the destination needs them. The newest goes first, so no other comes into force.
  private Sent earlierChoices(Subject subject) throws SourceFault, InterruptedException {
    Sent sent = Sent.NOTHING;
    for (Choice past : here.past().choices().reversed()) {
      boolean isSent = here.isChosen(subject) && !current.madeCurrent().isAfter(past.at());
      if (!isSent && subject.ruleAt(past.at()).isPresent()) {
        Identity.Twin chosen = here.find(new VersionId(past.version()));
        if (chosen.exists()) {
          sent = worse(sent, send(subject.of(chosen.version(), true), chosen.head(), past.at()));
        }
      }
    }
    return sent;
  }

  /// Lifecycle rules, which date their removals at midnight, never uncover a version.
  private Sent afterRemoval(Subject subject, Identity.Twin removed, Sent removal)
      throws SourceFault, InterruptedException {
    Timestamp at = removed.head().isKnown() ? removed.head().data() : here.lookedAt();
    Timestamp place = VersionState.placeOf(current);
    if (!Sighting.exists(current) || !at.isAfter(place) || at.equals(Days.begin(Days.of(at)))) {
      return Sent.NOTHING;
    }
    boolean uncovers =
        removed.version().moment().isAfter(place)
            && at.isAfter(here.bucket().life())
            && subject.ruleAt(at).isPresent();
    boolean isKept =
        removal.kind() == Sent.Kind.REFUSED
            || here.coverage(subject, removed.head()).terms().isEmpty();
    return converge(
        subject,
        uncovers,
        Optional.of(Divergence.standIn(at))
            .filter(any -> uncovers && isKept && removed.head().isKnown()));
  }

  /// Has the destination show what is current here, unless somebody has changed the name there.
  ///
  /// @param isNeeded whether the destination must have the current version, however old that is
  /// @param guard the clock of a stand-in that keeps a late copy of the subject from being current
  private Sent converge(Subject subject, boolean isNeeded, Optional<Timestamp> guard)
      throws SourceFault, InterruptedException {
    Subject own = subject.of(current.version(), isNeeded);
    Coverage coverage = here.coverage(own, current);
    Offer.Terms terms = coverage.terms().orElse(null);
    if (isConverging || terms == null || !Sighting.exists(current)) {
      return Sent.NOTHING;
    }
    isConverging = true;
    Receipt receipt = here.askForCurrent(channel, subject, terms);
    Shown there = receipt.shown().orElse(null);
    if (there == null) {
      if (receipt.kind() != Receipt.Kind.REFUSED) {
        throw nonsense();
      }
      return Sent.NOTHING;
    }
    Divergence found = Divergence.of(here, there, subject.version(), coverage.uncovers());
    boolean isGone =
        there.lacksOffered() && !(terms.creates() && there.offered() == VersionState.Kind.NONE);
    Optional<Timestamp> standIn =
        switch (found.kind()) {
          case OWN, ORPHAN -> Optional.empty();
          case STALE -> Optional.of(found.standIn());
          case NONE, BEHIND -> guard.filter(at -> at.isAfter(there.since()));
        };
    if (found.kind() == Divergence.Kind.ORPHAN) {
      return Sent.refused(Divergence.ORPHANED);
    }
    if (isGone) {
      boolean isMissed =
          found.kind() == Divergence.Kind.STALE
              || (found.kind() == Divergence.Kind.BEHIND && isNeeded);
      return isMissed ? Sent.refused(GONE_THERE) : Sent.NOTHING;
    }
    if (standIn.isEmpty()) {
      return Sent.NOTHING;
    }
    Sent sent = send(own, current, standIn.get());
    // A version with an earlier clock may have been written meanwhile, and arrived first.
    if (!records.look(Optional.empty()).version().equals(current.version())) {
      throw changed();
    }
    return sent;
  }

  private Sent send(Subject subject, ObjectHead head, Timestamp chosenAt)
      throws SourceFault, InterruptedException {
    Coverage coverage = here.coverage(subject, head);
    Optional<Offer.Terms> terms = coverage.terms();
    if (terms.isEmpty() || (coverage.isSettled() && chosenAt.equals(Timestamp.ZERO))) {
      return Sent.NOTHING;
    }
    Receipt receipt;
    try {
      Offer offer = here.offer(subject, head, terms.get(), chosenAt);
      if (coverage.withholdsChanges()) {
        offer = offer.with(offer.state().with(offer.content().undated()));
      }
      receipt = head.isLive() ? body(offer, coverage.isUntried()) : bodiless(subject, offer);
      if (receipt.kind() == Receipt.Kind.NEEDS_PIECES && head.isLive()) {
        receipt = new SentRepairs(records, channel, offer).send(receipt);
      }
      if (receipt.kind() == Receipt.Kind.AHEAD && offer.terms().revives() && isLacking(offer)) {
        receipt =
            new Receipt(
                Receipt.Kind.REFUSED,
                "It was removed at the destination, which has no free record to take it back. Write the object again.");
      }
    } catch (KeyFailure key) {
      if (key.reason() != KeyFailure.Reason.LOST) {
        throw key;
      }
      receipt = new Receipt(Receipt.Kind.REFUSED, String.valueOf(key.text()));
    }
    Sent sent =
        switch (receipt.kind()) {
          case SAME, AHEAD, ABSENT -> Sent.NOTHING;
          case CHANGED -> Sent.changed(bytes);
          case PARTLY, REFUSED -> Sent.refused(receipt.text());
          case NEEDS_BODY, NEEDS_PIECES, HIDES, LATER -> throw nonsense();
        };
    // Before the note, so that another attempt does it again.
    Optional<Identity> shown = receipt.shown().flatMap(Shown::current);
    if (shown.isPresent() && !shown.get().moment().equals(current.version().moment())) {
      sent = worse(sent, converge(subject, false, Optional.empty()));
    }
    Optional<SentNote> note = coverage.noteAfter(receipt);
    if (note.isPresent()) {
      note(subject.mirror(), head, note.get());
    }
    return sent;
  }

  /// Whether the destination lacks a version, as when [Placement] has met too many tombstones. Only
  /// then would a removal change nothing.
  private boolean isLacking(Offer offer) throws SourceFault, InterruptedException {
    VersionState state = offer.state();
    var removal =
        new VersionState(
            VersionState.Kind.REMOVED,
            state.moment(),
            state.clock(),
            state.foreignId(),
            Optional.empty());
    return channel.ask(new Message.Compare(offer.with(removal), false)).kind() == Receipt.Kind.SAME;
  }

  private void note(Mirror mirror, ObjectHead head, SentNote note) throws InterruptedException {
    records.note(mirror, head, note);
    // An extended retention has no new clock, so this note may have beaten one on a later state.
    if (head.version().isLockable()
        && !SentNote.stateOf(records.look(Optional.of(head.version()))).equals(note.state())) {
      throw changed();
    }
  }

  static boolean hasCustomerKey(Offer offer) {
    return offer
        .state()
        .content()
        .filter(content -> content.sealing() == VersionContent.Sealing.CUSTOMER_KEY)
        .isPresent();
  }

  private Receipt body(Offer offer, boolean isLikelyNew) throws SourceFault, InterruptedException {
    VersionContent.Payload payload = offer.content().payload();
    if (hasCustomerKey(offer)) {
      return new Receipt(Receipt.Kind.REFUSED, CUSTOMER_KEY);
    }
    if (!isLikelyNew || payload.form() != VersionContent.Form.WHOLE || payload.size() > EAGER) {
      Receipt receipt = channel.ask(new Message.Apply(offer, false));
      if (receipt.kind() != Receipt.Kind.NEEDS_BODY || !offer.terms().creates()) {
        return receipt;
      }
    }
    if (payload.form() == VersionContent.Form.PARTS) {
      bytes = payload.size();
      return new SentParts(records, channel, offer, here.clock()).send();
    }
    Body body = records.open(offer.state().version());
    bytes = body.length();
    return channel.ask(new Message.Apply(offer, true), body);
  }

  /// A delete marker goes only after the removed versions that it hides at the destination.
  private Receipt bodiless(Subject subject, Offer offer) throws SourceFault, InterruptedException {
    Receipt receipt = channel.ask(new Message.Apply(offer, false));
    for (int i = 0; receipt.kind() == Receipt.Kind.HIDES; i++) {
      if (i == MAX_BEHIND) {
        throw new Failure(
            Failure.Kind.RIVAL, "The delete marker waits for the removal of older versions.");
      }
      VersionId below = versionIn(receipt);
      ObjectHead head = here.find(below).head();
      if (head.isLive() || (!head.isKnown() && current.isLive())) {
        Receipt cover = sendCurrentMarker(subject);
        if (cover.kind() == Receipt.Kind.REFUSED) {
          return new Receipt(
              Receipt.Kind.REFUSED,
              "The delete marker stays at the destination, which refuses the source's current one. "
                  + cover.text());
        }
        receipt = channel.ask(new Message.Apply(offer.uncovering(below), false));
      } else if (head.isKnown() && isRemovedThere(subject.of(below, true), head, offer.terms())) {
        receipt = channel.ask(new Message.Apply(offer, false));
      } else {
        return new Receipt(
            Receipt.Kind.REFUSED,
            "The delete marker stays at the destination: it hides the version "
                + below
                + ", which the source does not have.");
      }
    }
    return receipt;
  }

  /// Another delete marker may hide here what a removal is about to uncover there.
  private Receipt sendCurrentMarker(Subject removed) throws SourceFault, InterruptedException {
    ObjectHead head = records.look(Optional.empty());
    if (!head.isMarker()) {
      return Receipt.SAME;
    }
    Subject marker = removed.of(head.version(), false);
    Optional<Offer.Terms> terms = here.coverage(marker, head).terms();
    return terms.isPresent()
        ? channel.ask(
            new Message.Apply(here.offer(marker, head, terms.get(), Timestamp.ZERO), false))
        : Receipt.SAME;
  }

  private boolean isRemovedThere(Subject subject, ObjectHead head, Offer.Terms terms)
      throws SourceFault, InterruptedException {
    if (here.coverage(subject, head).terms().isEmpty()) {
      return false;
    }
    Receipt.Kind answer =
        channel
            .ask(new Message.Apply(here.offer(subject, head, terms, Timestamp.ZERO), false))
            .kind();
    return answer == Receipt.Kind.CHANGED || answer == Receipt.Kind.SAME;
  }

  private static VersionId versionIn(Receipt receipt) throws SourceFault {
    try {
      return VersionId.parse(receipt.text());
    } catch (IllegalArgumentException e) {
      throw nonsense();
    }
  }

  static Failure changed() {
    return new Failure(Failure.Kind.RIVAL, "The version has just changed.");
  }

  static SourceFault nonsense() {
    return new SourceFault(
        SourceFault.Kind.UNAVAILABLE, "The reply of the destination makes no sense.");
  }
}
