package org.martlet.common.mirror;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.TagText;

/// A bucket's standing order to send its versions to one destination. It is a setting of the
/// bucket, so the lease covers it, and it ends with the bucket.
///
/// - Source: `docs/adr/0064-mirrors.md`.
///
/// @param id 16 random hexadecimal digits
/// @param slot its place among the bucket's settings, and among each version's registers
/// @param targetId the [Inflow#bucketId] of a destination in a Martlet, or what another kind has
///     found out about it
/// @param revised when its rules last changed
/// @param round counts the resyncs. Each forgets what was sent
/// @param broken whether it sends nothing until a resync
/// @param completeUntil a walk has sent all changes with earlier clocks; zero before the first one
public record Mirror(
    String id,
    int slot,
    MirrorTarget target,
    String targetId,
    List<MirrorRule> rules,
    Timestamp begun,
    Timestamp revised,
    int round,
    boolean broken,
    Timestamp completeUntil) {
  /// The most mirrors of one bucket.
  public static final int SLOTS = 4;

  public Mirror {
    rules = List.copyOf(rules);
  }

  /// The rule for a version. Delete markers and removals have no tags.
  public Optional<MirrorRule> ruleFor(String name, Map<String, String> tags) {
    return rules.stream()
        .filter(rule -> rule.concerns(name) && rule.filter().takes(tags))
        .max(Comparator.comparingInt(MirrorRule::priority));
  }

  /// The rule for a version with a body, if the mirror has to send it: the version is younger than
  /// the rule, or the mirror has tried before.
  public Optional<MirrorRule> covering(String name, ObjectHead version) {
    Timestamp arrived = ForeignClock.is(version.data()) ? Timestamp.ZERO : version.data();
    Timestamp age = Replica.of(version).map(Replica::arrived).orElse(arrived);
    return ruleFor(name, TagText.parse(version.register(Register.TAGS)))
        .filter(rule -> !rule.since().isAfter(age) || version.register(register()).startsWith(id));
  }

  /// Whether a delete marker with this clock is of a kind that travels. That of an expiry always
  /// does, since the expiry has.
  public boolean sendsMarker(String name, Timestamp clock) {
    if (Days.isOfRule(clock)) {
      return sends(name, MirrorRule.Option.MARKERS) && sends(name, MirrorRule.Option.REMOVALS);
    }
    return clock.offset() <= 1 || sends(name, MirrorRule.Option.MARKERS);
  }

  /// Whether the rule for a name without tags has the option.
  public boolean sends(String name, MirrorRule.Option option) {
    return ruleFor(name, Map.of()).filter(rule -> rule.has(option)).isPresent();
  }

  /// Whether any change of this name may travel.
  public boolean concerns(String name) {
    return rules.stream().anyMatch(rule -> rule.concerns(name));
  }

  /// Whether any enabled rule has the option.
  public boolean has(MirrorRule.Option option) {
    return rules.stream().anyMatch(rule -> rule.enabled() && rule.has(option));
  }

  /// Where versions have its [SentNote].
  public Register register() {
    return Register.SENT.get(slot);
  }

  public Mirror withRules(List<MirrorRule> others, Timestamp at) {
    return new Mirror(id, slot, target, targetId, others, begun, at, round, broken, completeUntil);
  }

  /// As if its suspended rules were enabled, so that a comparison names what they owe.
  public Mirror resumed() {
    return withRules(rules.stream().map(MirrorRule::resumed).toList(), revised);
  }

  public Mirror withTargetId(String other) {
    return new Mirror(id, slot, target, other, rules, begun, revised, round, broken, completeUntil);
  }

  public Mirror withProgress(int otherRound, boolean isBroken, Timestamp until) {
    return new Mirror(
        id, slot, target, targetId, rules, begun, revised, otherRound, isBroken, until);
  }
}
