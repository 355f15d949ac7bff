package org.martlet.storageservice.mirror.martlet;

import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.NameRecords;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.mirror.VersionState;

/// Sends or compares one [Subject]: decides whether the rules want it at the destination, offers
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

  private static final String CUSTOMER_KEY =
      "It is encrypted with a customer-provided key (SSE-C), which the cluster does not have.";

  private final NameRecords records;
  private final Channel channel;
  private final InstantSource clock;
  private final ContainerInfo bucket;
  private final Timestamp lookedAt;
  private final ObjectHead current;
  private long bytes;

  /// Reads the name's current version.
  Delivery(NameRecords records, Channel channel, ContainerInfo bucket, InstantSource clock)
      throws InterruptedException {
    this.records = records;
    this.channel = channel;
    this.clock = clock;
    this.bucket = bucket;
    this.lookedAt = Timestamp.of(clock.instant());
    this.current = records.look(Optional.empty());
  }

  Sent send(Subject subject) throws SourceFault, InterruptedException {
    if (subject.version().isEmpty()) {
      return choice(subject);
    }
    ObjectHead head = look(subject.version().get());
    Sent sent = send(subject, head, Timestamp.ZERO);
    // A removal can bring a choice into force again.
    return head.isLive() || head.isMarker() ? sent : worse(sent, choice(subject));
  }

  private static Sent worse(Sent one, Sent other) {
    return one.kind().compareTo(other.kind()) >= 0 ? one : other;
  }

  private Sent choice(Subject subject) throws SourceFault, InterruptedException {
    return isChosen(subject)
        ? send(subject.of(current.version(), true), current, current.madeCurrent())
        : Sent.NOTHING;
  }

  private boolean isChosen(Subject subject) {
    Timestamp at = current.madeCurrent();
    return at.isAfter(VersionState.placeOf(current))
        && (subject.ruleAt(at).isPresent()
            || (current.isLive() && subject.ruleFor(current).isPresent()));
  }

  private Sent send(Subject subject, ObjectHead head, Timestamp chosenAt)
      throws SourceFault, InterruptedException {
    var coverage = new Coverage(subject, head, bucket);
    Optional<Offer.Terms> terms = coverage.terms();
    if (terms.isEmpty() || (coverage.isSettled() && chosenAt.equals(Timestamp.ZERO))) {
      return Sent.NOTHING;
    }
    Receipt receipt;
    try {
      Offer offer = offer(subject, head, terms.get(), chosenAt);
      receipt = head.isLive() ? body(offer, coverage.isUntried()) : bodiless(subject, offer);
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
          case NEEDS_BODY, HIDES, LATER -> throw nonsense();
        };
    Optional<SentNote> note = coverage.noteAfter(receipt);
    if (note.isPresent()) {
      note(subject.mirror(), head, note.get());
    }
    return sent;
  }

  private void note(Mirror mirror, ObjectHead head, SentNote note) throws InterruptedException {
    records.note(mirror, head, note);
    // An extended retention has no new clock, so this note may have beaten one on a later state.
    if (head.version().isLockable()
        && !SentNote.stateOf(records.look(Optional.of(head.version()))).equals(note.state())) {
      throw changed();
    }
  }

  private Offer offer(Subject subject, ObjectHead head, Offer.Terms terms, Timestamp chosenAt)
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

  private Receipt body(Offer offer, boolean isLikelyNew) throws SourceFault, InterruptedException {
    VersionContent.Payload payload = offer.content().payload();
    if (offer.content().sealing() == VersionContent.Sealing.CUSTOMER_KEY) {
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
      return new SentParts(records, channel, offer, clock).send();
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
      ObjectHead head = look(below);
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
    Optional<Offer.Terms> terms = new Coverage(marker, head, bucket).terms();
    return terms.isPresent()
        ? channel.ask(new Message.Apply(offer(marker, head, terms.get(), Timestamp.ZERO), false))
        : Receipt.SAME;
  }

  private boolean isRemovedThere(Subject subject, ObjectHead head, Offer.Terms terms)
      throws SourceFault, InterruptedException {
    if (new Coverage(subject, head, bucket).terms().isEmpty()) {
      return false;
    }
    Receipt.Kind answer =
        channel.ask(new Message.Apply(offer(subject, head, terms, Timestamp.ZERO), false)).kind();
    return answer == Receipt.Kind.CHANGED || answer == Receipt.Kind.SAME;
  }

  private static VersionId versionIn(Receipt receipt) throws SourceFault {
    try {
      return VersionId.parse(receipt.text());
    } catch (IllegalArgumentException e) {
      throw nonsense();
    }
  }

  Compared compare(Subject asked) throws SourceFault, InterruptedException {
    boolean isOfName = asked.version().isEmpty();
    Subject subject = isOfName ? asked.of(current.version(), false) : asked;
    ObjectHead head = look(subject.version().orElseThrow());
    Optional<Offer.Terms> terms = new Coverage(subject, head, bucket).terms();
    if (terms.isEmpty() || (isOfName && !head.isLive() && !head.isMarker())) {
      return Compared.EQUAL;
    }
    Offer offer =
        offer(
            subject,
            head,
            terms.get(),
            isOfName && isChosen(subject) ? current.madeCurrent() : Timestamp.ZERO);
    if (offer
        .state()
        .content()
        .filter(content -> content.sealing() == VersionContent.Sealing.CUSTOMER_KEY)
        .isPresent()) {
      return isOfName ? Compared.EQUAL : new Compared(Compared.Kind.MISSING, CUSTOMER_KEY);
    }
    Receipt receipt = channel.ask(new Message.Compare(offer, isOfName));
    return switch (receipt.kind()) {
      case SAME -> Compared.EQUAL;
      case AHEAD -> new Compared(Compared.Kind.CHANGED_THERE, receipt.text());
      case NEEDS_BODY -> new Compared(Compared.Kind.MISSING, "");
      case ABSENT ->
          new Compared(
              Compared.Kind.MISSING, "The destination has had it. Only a resync sends it again.");
      case CHANGED, PARTLY, REFUSED ->
          new Compared(
              Compared.Kind.DIFFERENT,
              receipt.text().isEmpty() ? "A change or removal has not arrived." : receipt.text());
      case HIDES, LATER -> throw nonsense();
    };
  }

  private ObjectHead look(VersionId version) throws InterruptedException {
    boolean isCurrent =
        (current.isLive() || current.isMarker()) && current.version().equals(version);
    return isCurrent ? current : records.look(Optional.of(version));
  }

  static Failure changed() {
    return new Failure(Failure.Kind.RIVAL, "The version has just changed.");
  }

  static SourceFault nonsense() {
    return new SourceFault(
        SourceFault.Kind.UNAVAILABLE, "The reply of the destination makes no sense.");
  }
}
