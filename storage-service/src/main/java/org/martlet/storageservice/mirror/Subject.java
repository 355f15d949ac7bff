package org.martlet.storageservice.mirror;

import java.util.Map;
import java.util.Optional;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.TagText;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;

/// One record of a name, for one mirror.
///
/// @param version a version, delete marker or tombstone; empty for the choice of the current
///     version
/// @param isQueued whether it has changed while the mirror existed. Then it counts as new, even if
///     its clock is older than the rule
public record Subject(
    Mirror mirror, ObjectPath path, Optional<VersionId> version, boolean isQueued) {
  public String name() {
    return String.valueOf(path.object());
  }

  public ObjectPath bucket() {
    return UploadNames.bucketOf(path);
  }

  /// The rule by which a version with a body travels. What an import brings counts as existing.
  public Optional<MirrorRule> ruleFor(ObjectHead body) {
    return isQueued && !ForeignClock.is(body.data())
        ? mirror.ruleFor(name(), TagText.parse(body.register(Register.TAGS)))
        : mirror.covering(name(), body);
  }

  /// The rule for a delete marker, a tombstone or a choice with this clock, unless it is younger.
  public Optional<MirrorRule> ruleAt(Timestamp clock) {
    // Lifecycle rules date their changes up to two days back.
    Timestamp latest = Days.isOfRule(clock) ? Days.begin(Days.of(clock) + 2) : clock;
    return mirror
        .ruleFor(name(), Map.of())
        .filter(
            rule ->
                rule.has(MirrorRule.Option.EXISTING)
                    || (!ForeignClock.is(clock) && (isQueued || !rule.origin().isAfter(latest))));
  }

  /// Whether a delete marker is of a kind that travels. The clock of `null` does not tell who wrote
  /// it.
  public boolean sends(ObjectHead marker) {
    return marker.version().isNull()
        ? mirror.sends(name(), MirrorRule.Option.MARKERS)
        : mirror.sendsMarker(name(), marker.data());
  }

  /// Another record of the same name.
  public Subject of(VersionId other, boolean isNew) {
    return new Subject(mirror, path, Optional.of(other), isNew);
  }
}
