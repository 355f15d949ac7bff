package org.martlet.storageservice.mirror;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.container.Failure;

/// Dates the new rules of a mirror, so that a change drops nothing that is pending. It is pure.
record RuleDates(Mirror before, Timestamp now) {
  /// A rule is as old as the oldest one that it overlaps. One that is enabled again keeps its
  /// origin, but no walk has passed its delete markers.
  ///
  /// @throws Failure `INVALID` if it would miss removals
  MirrorRule dated(MirrorRule rule) {
    Optional<MirrorRule> self =
        before.rules().stream()
            .filter(old -> old.id().equals(rule.id()) && (old.enabled() || old.isSuspended()))
            .findAny();
    if (!rule.enabled() && self.isPresent()) {
      return rule.addedAt(self.get().enabled() ? now : self.get().added())
          .withOrigin(self.get().origin());
    }
    Optional<MirrorRule> resumed = self.filter(MirrorRule::isSuspended);
    resumed.ifPresent(old -> mustMissNoRemoval(rule, old));
    List<MirrorRule> overlapped =
        before.rules().stream().filter(old -> continues(rule, old)).toList();
    Timestamp added =
        resumed.isPresent() ? now : earliest(overlapped.stream().map(MirrorRule::added));
    Timestamp origin =
        earliest(Stream.concat(overlapped.stream(), resumed.stream()).map(MirrorRule::origin));
    return rule.enabled() && added.isAfter(origin)
        ? rule.addedAt(added).withOrigin(origin)
        : rule.addedAt(added);
  }

  /// One that asks for more existing versions is new.
  private static boolean continues(MirrorRule rule, MirrorRule old) {
    String prefix = rule.filter().prefix().orElse("");
    return rule.has(MirrorRule.Option.EXISTING)
        ? old.concerns(prefix)
            && old.filter().takes(rule.filter().tags())
            && old.options().containsAll(rule.options())
        : old.concerns(prefix)
            || (old.enabled() && rule.concerns(old.filter().prefix().orElse("")));
  }

  private Timestamp earliest(Stream<Timestamp> clocks) {
    return clocks.min(Timestamp::compareTo).orElse(now);
  }

  private void mustMissNoRemoval(MirrorRule rule, MirrorRule disabled) {
    if (rule.has(MirrorRule.Option.REMOVALS)
        && disabled.has(MirrorRule.Option.REMOVALS)
        && before.completeUntil().isAfter(disabled.added())) {
      throw new Failure(
          Failure.Kind.INVALID,
          "The rule %s has been disabled for over 30 days, so versions that were removed meanwhile may stay at the destination. To accept that, give it another ID, and enable ExistingObjectReplication."
              .formatted(rule.id()));
    }
  }
}
