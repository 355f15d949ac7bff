package org.martlet.storageservice.mirror.s3;

import java.util.Optional;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.mirror.Subject;

/// What the destination should show as a name's current version.
sealed interface Showing {
  /// @param since when it became current here
  record Version(ObjectHead head, MirrorRule rule, Timestamp since, boolean isCurrent)
      implements Showing {}

  record Deletion(Timestamp since) implements Showing {}

  /// No rule says anything about it.
  record Anything() implements Showing {}

  /// That is the current version here. If that does not travel, it is the newest one that does.
  ///
  /// @param changed the subject's record
  static Showing of(Subject subject, ObjectHead changed, NameHere here)
      throws InterruptedException {
    ObjectHead current = here.look(Optional.empty());
    Timestamp since =
        Timestamp.max(changed.data(), Timestamp.max(current.data(), current.madeCurrent()));
    if (current.isLive()) {
      // A choice or a removal also brings a version from before the rule.
      boolean isNew =
          subject.isQueued() && subject.version().equals(Optional.of(current.version()));
      Subject own =
          subject.of(
              current.version(),
              isNew || (since.isAfter(current.data()) && subject.ruleAt(since).isPresent()));
      Optional<MirrorRule> rule = own.ruleFor(current);
      if (rule.isPresent()) {
        return new Version(current, rule.get(), since, true);
      }
    } else if (current.isMarker()
        && subject.ruleAt(since).isPresent()
        && subject.mirror().sendsMarker(subject.name(), current.data())) {
      return new Deletion(since);
    }
    for (VersionId version : here.newestBodies()) {
      ObjectHead head = here.look(Optional.of(version));
      Optional<MirrorRule> rule =
          head.isLive() ? subject.mirror().covering(subject.name(), head) : Optional.empty();
      if (rule.isPresent()) {
        return new Version(head, rule.get(), head.data(), false);
      }
    }
    return new Anything();
  }
}
