package org.martlet.storageservice.mirror.s3;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.remote.ListedVersion;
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
/// - Cost: a new version takes a listing, a PUT and a HEAD. Tags or protection take a few more,
///   and MinIO a listing on each side.
/// - Threads: one; blocks.
final class S3Delivery {
  private static final int ROUNDS = 4;
  private static final String ONLY_ONE = "The destination keeps only one version of this name.";

  private final Subject subject;
  private final NameHere here;
  private final NameThere there;
  private final ObjectHead head;
  private Sent sent = Sent.NOTHING;
  private Optional<String> refusal = Optional.empty();

  S3Delivery(Subject subject, NameHere here, NameThere there) throws InterruptedException {
    this.subject = subject;
    this.here = here;
    this.there = there;
    this.head = here.look(subject.version());
  }

  Sent send() throws SourceFault, InterruptedException {
    Optional<MirrorRule> rule = rule();
    try {
      if (rule.isPresent() && (subject.isQueued() || !isCompleted(head))) {
        bring(rule.get());
      }
    } catch (ObjectRefusal refused) {
      refuse(refused);
    }
    try {
      settle();
    } catch (ObjectRefusal refused) {
      keep(refused);
    }
    return refusal.map(Sent::refused).orElse(sent);
  }

  /// Whether the subject is a version that should travel.
  boolean hasBody() {
    return rule().isPresent();
  }

  /// Gives the subject up until the next walk.
  @CanIgnoreReturnValue
  Sent refuse(ObjectRefusal refused) throws InterruptedException {
    keep(refused);
    if (hasBody()) {
      note(
          head,
          hasArrived(head) ? SentNote.Result.PARTLY : SentNote.Result.FAILED,
          notedId(head).orElse(""));
    }
    return Sent.refused(refusal.orElseThrow());
  }

  private void keep(ObjectRefusal refused) {
    refusal = refusal.or(() -> Optional.of(String.valueOf(refused.getMessage())));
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
      note(head, adopt(version, copy.get()), copy.get().id());
    } else if (copy.isEmpty() && notedId(head).isPresent()) {
      // The destination has removed it.
      note(head, SentNote.Result.SENT, notedId(head).orElseThrow());
    } else {
      String id = upload(version);
      note(head, confirm(version, id), id);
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

  /// A store may take an upload, and drop its tags or its protection.
  private SentNote.Result confirm(Outgoing version, String id)
      throws SourceFault, InterruptedException {
    if (version.tags().isEmpty() && !version.isLocked() && !version.isEncrypted()) {
      return listed();
    }
    return adopt(
        version,
        there
            .look(Optional.of(id).filter(any -> there.keepsVersions()))
            .filter(version::isIn)
            .orElseThrow(S3Delivery::changed));
  }

  private SentNote.Result adopt(Outgoing version, SourceVersion copy)
      throws SourceFault, InterruptedException {
    try {
      if (there.isBehind(copy, version)) {
        there.catchUp(copy, version);
        sent = Sent.changed(sent.bytes());
      }
      return listed();
    } catch (ObjectRefusal refused) {
      return partly(refused);
    }
  }

  private SentNote.Result listed() throws SourceFault, InterruptedException {
    try {
      there.mustList();
      return SentNote.Result.SENT;
    } catch (ObjectRefusal refused) {
      return partly(refused);
    }
  }

  private SentNote.Result partly(ObjectRefusal refused) {
    keep(refused);
    return SentNote.Result.PARTLY;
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
        noteIfUnchanged(of, SentNote.Result.SENT, shown.get().id());
        return false;
      }
    }
    if ((shown.isPresent() ? stays(shown.get(), wanted) : isDeletedThere(wanted))
        || isStillToCome(of, version)) {
      return false;
    }
    String id = upload(version);
    noteIfUnchanged(of, confirm(version, id), id);
    return true;
  }

  private void noteIfUnchanged(ObjectHead of, SentNote.Result result, String id)
      throws InterruptedException {
    if (!SentNote.stateOf(here.look(Optional.of(of.version()))).equals(SentNote.stateOf(of))) {
      throw changed();
    }
    note(of, result, id);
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
          ? leftOut("The current object was not compared. " + unreadable.getMessage())
          : new Compared(Compared.Kind.MISSING, String.valueOf(unreadable.getMessage()));
    }
  }

  private Compared compareVersion() throws SourceFault, InterruptedException {
    Optional<MirrorRule> rule = rule();
    if (rule.isEmpty()) {
      return head.isLive() ? leftOut("No rule covers it.") : Compared.EQUAL;
    }
    if (hasNoPlace()) {
      return leftOut(ONLY_ONE);
    }
    Outgoing version = here.describe(head, rule.get());
    Optional<SourceVersion> copy = copyOf(version);
    if (copy.filter(version::isIn).isEmpty()
        && notedId(head).equals(Optional.of(ListedVersion.NULL))
        && !here.look(Optional.empty()).version().equals(head.version())) {
      return leftOut(ONLY_ONE);
    }
    if (copy.isEmpty()) {
      return new Compared(
          Compared.Kind.MISSING,
          hasArrived(head) ? "The destination has had it. A resync sends it again." : "");
    }
    return version.isIn(copy.get())
        ? version.against(copy.get(), there.likeness(copy.get()))
        : new Compared(Compared.Kind.DIFFERENT, "A change has not arrived.");
  }

  private Compared compareCurrent() throws SourceFault, InterruptedException {
    Showing wanted = Showing.of(subject, head, here);
    Optional<SourceVersion> shown = there.look(Optional.empty());
    if (wanted instanceof Showing.Deletion deletion) {
      return shown.map(copy -> other(copy, deletion.since())).orElse(Compared.EQUAL);
    }
    if (wanted instanceof Showing.Version version) {
      Outgoing own = here.describe(version.head(), version.rule());
      boolean isShown = shown.filter(own::isIn).isPresent();
      if (isShown && !there.isListed()) {
        return new Compared(
            Compared.Kind.DIFFERENT, "The destination serves it, but does not list it.");
      }
      // A version without a copy is named as missing.
      if (!isShown
          && shown.filter(copy -> !version.isCurrent() && stays(copy, version)).isEmpty()
          && (hasArrived(version.head()) || there.search(own).isPresent())) {
        return shown
            .map(copy -> other(copy, version.since()))
            .orElse(new Compared(Compared.Kind.DIFFERENT, "It is deleted at the destination."));
      }
    }
    return shown.isPresent() && !here.look(Optional.empty()).isLive()
        ? leftOut("It is deleted here, and the rules do not send that.")
        : Compared.EQUAL;
  }

  private static Compared leftOut(String why) {
    return new Compared(Compared.Kind.LEFT_OUT, why);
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
