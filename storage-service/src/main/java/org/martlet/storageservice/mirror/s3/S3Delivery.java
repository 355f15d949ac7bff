package org.martlet.storageservice.mirror.s3;

import java.util.Optional;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.s3.ObjectRefusal;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;

/// Sends or compares one subject. It looks for a copy before it uploads one. After its last write,
/// it checks which version is current at the destination, so senders need no order.
///
/// - Cost: a new version takes a listing, a PUT and a HEAD.
/// - Threads: one; blocks.
final class S3Delivery {
  private static final int ROUNDS = 4;

  private final Subject subject;
  private final NameHere here;
  private final NameThere there;
  private final ObjectHead head;
  private Sent sent = Sent.NOTHING;

  S3Delivery(Subject subject, NameHere here, NameThere there) throws InterruptedException {
    this.subject = subject;
    this.here = here;
    this.there = there;
    this.head = here.look(subject.version());
  }

  Sent send() throws SourceFault, InterruptedException {
    Optional<MirrorRule> rule = rule();
    Optional<String> refusal = Optional.empty();
    try {
      if (rule.isPresent() && (subject.isQueued() || !isCompleted(head))) {
        bring(rule.get());
      }
    } catch (ObjectRefusal refused) {
      refusal = Optional.ofNullable(refused.getMessage());
      note(
          head,
          hasArrived(head) ? SentNote.Result.PARTLY : SentNote.Result.FAILED,
          notedId(head).orElse(""));
    }
    try {
      settle();
    } catch (ObjectRefusal refused) {
      refusal = refusal.or(() -> Optional.ofNullable(refused.getMessage()));
    }
    return refusal.map(Sent::refused).orElse(sent);
  }

  private Optional<MirrorRule> rule() {
    return subject.version().isPresent() && head.isLive()
        ? subject.ruleFor(head)
        : Optional.empty();
  }

  private void bring(MirrorRule rule) throws SourceFault, InterruptedException {
    if (hasNoPlace()) {
      note(head, SentNote.Result.SENT, "");
      return;
    }
    Outgoing version = here.describe(head, rule);
    Optional<SourceVersion> copy = copyOf(version);
    if (copy.filter(version::isIn).isPresent()) {
      adopt(version, copy.get());
    } else if (copy.isEmpty() && notedId(head).isPresent()) {
      // The destination has removed it.
      note(head, SentNote.Result.SENT, notedId(head).orElseThrow());
    } else {
      note(head, SentNote.Result.SENT, upload(version));
    }
  }

  /// A store without versioning gets only the version that it should show.
  private boolean hasNoPlace() throws SourceFault, InterruptedException {
    return !there.keepsVersions()
        && !(Showing.of(subject, head, here) instanceof Showing.Version shown
            && shown.head().version().equals(head.version())
            && there.look(Optional.empty()).filter(copy -> stays(copy, shown)).isEmpty());
  }

  private Optional<SourceVersion> copyOf(Outgoing version) throws SourceFault {
    return notedId(head).isPresent() ? there.look(notedId(head)) : there.search(version);
  }

  private String upload(Outgoing version) throws SourceFault, InterruptedException {
    String id = there.upload(version);
    sent = Sent.changed(sent.bytes() + version.size());
    return id;
  }

  private void adopt(Outgoing version, SourceVersion copy)
      throws SourceFault, InterruptedException {
    if (there.isBehind(copy, version)) {
      there.catchUp(copy, version);
      sent = Sent.changed(sent.bytes());
    }
    note(head, SentNote.Result.SENT, copy.id());
  }

  private void settle() throws SourceFault, InterruptedException {
    for (int round = 0; round < ROUNDS; round++) {
      boolean hasWritten =
          switch (Showing.of(subject, head, here)) {
            case Showing.Anything any -> false;
            case Showing.Deletion deletion -> hide(deletion);
            case Showing.Version version -> show(version);
          };
      if (!hasWritten) {
        return;
      }
    }
    throw changed();
  }

  private boolean hide(Showing.Deletion wanted) throws SourceFault {
    if (there
        .look(Optional.empty())
        .filter(shown -> !isWrittenThere(shown, wanted.since()))
        .isEmpty()) {
      return false;
    }
    there.hide();
    sent = Sent.changed(sent.bytes());
    return true;
  }

  private boolean show(Showing.Version wanted) throws SourceFault, InterruptedException {
    ObjectHead of = wanted.head();
    if (noteOf(of).isPresent() && !hasArrived(of)) {
      return false;
    }
    Outgoing version = here.describe(of, wanted.rule());
    Optional<SourceVersion> shown = there.look(Optional.empty());
    if (shown.filter(version::isIn).isPresent()) {
      if (!there.keepsVersions() || notedId(of).equals(shown.map(SourceVersion::id))) {
        return false;
      }
      // Only a version's own subject changes a copy, since only that one would repeat it.

      if (!there.isBehind(shown.get(), version)) {
        noteIfUnchanged(of, shown.get().id());
        return false;
      }
    }
    if ((shown.isPresent() ? stays(shown.get(), wanted) : isDeletedThere(wanted))
        || isStillToCome(of, version)) {
      return false;
    }
    noteIfUnchanged(of, upload(version));
    return true;
  }

  private void noteIfUnchanged(ObjectHead of, String id) throws InterruptedException {
    if (!SentNote.stateOf(here.look(Optional.of(of.version()))).equals(SentNote.stateOf(of))) {
      throw changed();
    }
    note(of, SentNote.Result.SENT, id);
  }

  /// A version that is not current here replaces no newer one.
  private static boolean stays(SourceVersion shown, Showing.Version wanted) {
    return isWrittenThere(shown, wanted.since())
        || (!wanted.isCurrent() && Outgoing.momentIn(shown).isAfter(wanted.head().data()));
  }

  /// Whether a client of the destination has written it, later than the change here.
  private static boolean isWrittenThere(SourceVersion shown, Timestamp since) {
    return !shown.metadata().containsKey(Outgoing.STAMP)
        && shown.modified().isAfter(since.toInstant());
  }

  /// A delete marker does not say who wrote it. A walk leaves it, if nothing here explains it.
  private boolean isDeletedThere(Showing.Version wanted) {
    return !subject.isQueued()
        && sent.equals(Sent.NOTHING)
        && hasArrived(wanted.head())
        && (!head.isLive() || hasArrived(head))
        && !wanted.since().isAfter(wanted.head().data());
  }

  /// A pending version comes as a subject of its own, after the older ones.
  private boolean isStillToCome(ObjectHead of, Outgoing version) throws SourceFault {
    return there.keepsVersions()
        && noteOf(of).isEmpty()
        && subject.mirror().covering(subject.name(), of).isPresent()
        && there.search(version).isEmpty();
  }

  Compared compare() throws SourceFault, InterruptedException {
    try {
      return subject.version().isEmpty() ? compareCurrent() : compareVersion();
    } catch (ObjectRefusal unreadable) {
      return subject.version().isEmpty()
          ? Compared.EQUAL
          : new Compared(Compared.Kind.MISSING, String.valueOf(unreadable.getMessage()));
    }
  }

  private Compared compareVersion() throws SourceFault, InterruptedException {
    Optional<MirrorRule> rule = rule();
    if (rule.isEmpty() || hasNoPlace()) {
      return Compared.EQUAL;
    }
    Outgoing version = here.describe(head, rule.get());
    Optional<SourceVersion> copy = copyOf(version);
    if (copy.isEmpty()) {
      return new Compared(
          Compared.Kind.MISSING,
          hasArrived(head) ? "The destination has had it. A resync sends it again." : "");
    }
    return version.isIn(copy.get()) && !there.isBehind(copy.get(), version)
        ? Compared.EQUAL
        : new Compared(Compared.Kind.DIFFERENT, "A change has not arrived.");
  }

  private Compared compareCurrent() throws SourceFault, InterruptedException {
    Showing wanted = Showing.of(subject, head, here);
    if (wanted instanceof Showing.Deletion deletion) {
      return there
          .look(Optional.empty())
          .map(shown -> other(shown, deletion.since()))
          .orElse(Compared.EQUAL);
    }
    if (wanted instanceof Showing.Version version && hasArrived(version.head())) {
      Outgoing own = here.describe(version.head(), version.rule());
      return there
          .look(Optional.empty())
          .map(
              shown ->
                  own.isIn(shown) || (!version.isCurrent() && stays(shown, version))
                      ? Compared.EQUAL
                      : other(shown, version.since()))
          .orElse(new Compared(Compared.Kind.DIFFERENT, "It is deleted at the destination."));
    }
    return Compared.EQUAL;
  }

  private static Compared other(SourceVersion shown, Timestamp since) {
    return new Compared(
        isWrittenThere(shown, since) ? Compared.Kind.CHANGED_THERE : Compared.Kind.DIFFERENT,
        "Another version is current at the destination.");
  }

  private void note(ObjectHead of, SentNote.Result result, String id) throws InterruptedException {
    var note = new SentNote(SentNote.stateOf(of), result, there.keepsVersions() ? id : "");
    if (!noteOf(of).equals(Optional.of(note))) {
      here.note(subject.mirror(), of, note);
    }
    // What was just sent may have overtaken a later state.
    ObjectHead now = here.look(Optional.of(of.version()));
    if (now.isLive() && !SentNote.stateOf(now).equals(note.state())) {
      here.note(subject.mirror(), now, note);
      throw changed();
    }
  }

  private Optional<SentNote> noteOf(ObjectHead version) {
    return SentNote.of(subject.mirror(), version);
  }

  private Optional<String> notedId(ObjectHead version) {
    return noteOf(version).map(SentNote::remoteId).filter(id -> !id.isEmpty());
  }

  private boolean hasArrived(ObjectHead version) {
    return noteOf(version).filter(SentNote::hasArrived).isPresent();
  }

  private boolean isCompleted(ObjectHead version) {
    return ReplicationStatus.by(subject.mirror(), subject.name(), version)
        .equals(Optional.of(ReplicationStatus.COMPLETED));
  }

  static Failure changed() {
    return new Failure(Failure.Kind.RIVAL, "The object has just changed.");
  }
}
