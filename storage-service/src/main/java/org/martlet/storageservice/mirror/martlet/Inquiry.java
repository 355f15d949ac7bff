package org.martlet.storageservice.mirror.martlet;

import java.util.Optional;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Compared.Kind;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.VersionState;

/// Compares one [Subject] with what the destination has. It also asks about what no rule sends.
///
/// - Threads: one; blocks.
record Inquiry(Sighting here, Channel channel) {
  private static final String NOT_SENT = "No rule sends it to the destination.";

  Compared compare(Subject subject) throws SourceFault, InterruptedException {
    return subject.version().isPresent()
        ? version(subject, subject.version().get())
        : current(subject);
  }

  private Compared version(Subject subject, VersionId version)
      throws SourceFault, InterruptedException {
    Identity.Twin own = here.find(version);
    Coverage coverage = here.coverage(subject, own.head());
    Optional<Offer.Terms> terms = coverage.terms();
    // What the destination has kept shows among its own versions.
    if (!own.version().equals(version) || (terms.isEmpty() && !own.exists())) {
      return Compared.EQUAL;
    }
    Offer offer = here.offer(subject, own.head(), terms.orElse(Offer.Terms.NONE), Timestamp.ZERO);
    if (Delivery.hasCustomerKey(offer)) {
      return new Compared(terms.isEmpty() ? Kind.LEFT_OUT : Kind.MISSING, Delivery.CUSTOMER_KEY);
    }
    Receipt receipt = channel.ask(new Message.Compare(offer, false));
    if (terms.isEmpty() && receipt.kind() != Receipt.Kind.SAME) {
      return new Compared(Kind.LEFT_OUT, NOT_SENT);
    }
    return switch (receipt.kind()) {
      case SAME ->
          receipt.text().isEmpty() ? Compared.EQUAL : new Compared(Kind.LEFT_OUT, receipt.text());
      case AHEAD -> new Compared(Kind.CHANGED_THERE, receipt.text());
      case NEEDS_BODY -> new Compared(Kind.MISSING, "");
      case ABSENT -> lost(subject, own.head(), coverage, receipt.text());
      case CHANGED, PARTLY, REFUSED -> {
        if (receipt.kind() == Receipt.Kind.CHANGED && coverage.withholdsChanges()) {
          yield new Compared(
              Kind.LEFT_OUT, "It has changed here, and its rule has no ReplicaModifications.");
        }
        yield different(receipt);
      }
      case NEEDS_PIECES, HIDES, LATER -> throw Delivery.nonsense();
    };
  }

  /// From now on its status is `FAILED`, so lifecycle rules keep the only copy.
  private Compared lost(Subject subject, ObjectHead head, Coverage coverage, String reason)
      throws InterruptedException {
    Optional<SentNote> note = coverage.noteOfLoss();
    if (note.isPresent()) {
      here.records().note(subject.mirror(), head, note.get());
    }
    return new Compared(
        Kind.MISSING,
        reason.isEmpty() ? "The destination has had it. Only a resync sends it again." : reason);
  }

  private static Compared different(Receipt receipt) {
    return new Compared(
        Kind.DIFFERENT,
        receipt.text().isEmpty() ? "A change or removal has not arrived." : receipt.text());
  }

  private Compared current(Subject subject) throws SourceFault, InterruptedException {
    if (!Sighting.exists(here.current())) {
      return Compared.EQUAL;
    }
    Receipt receipt = here.askForCurrent(channel, subject, Offer.Terms.NONE);
    Shown there = receipt.shown().orElse(null);
    if (there == null) {
      if (receipt.kind() != Receipt.Kind.REFUSED) {
        throw Delivery.nonsense();
      }
      // A refusal is the version's own finding.
      return Compared.EQUAL;
    }
    Divergence.Kind kind = Divergence.of(here, there, Optional.empty(), false).kind();
    if (kind == Divergence.Kind.NONE || there.offered() == VersionState.Kind.NONE) {
      return Compared.EQUAL;
    }
    String shown =
        there.isLive()
            ? "Another version is current at the destination."
            : "A delete marker hides it at the destination.";
    if (kind == Divergence.Kind.OWN) {
      return new Compared(Kind.CHANGED_THERE, shown);
    }
    return there.lacksOffered()
        ? new Compared(Kind.MISSING, Delivery.GONE_THERE)
        : new Compared(
            Kind.DIFFERENT, kind == Divergence.Kind.ORPHAN ? Divergence.ORPHANED : shown);
  }

  /// A version that the destination lists.
  Compared listed(Subject subject, Identity there) throws InterruptedException {
    Identity.Twin twin = here.find(there);
    if (!twin.head().isKnown()) {
      return new Compared(Kind.CHANGED_THERE, "Only the destination has it.");
    }
    return twin.exists()
            || here.coverage(subject.of(twin.version(), false), twin.head()).terms().isPresent()
        ? Compared.EQUAL
        : new Compared(Kind.LEFT_OUT, "It was removed here, and the destination keeps it.");
  }
}
