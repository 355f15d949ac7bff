package org.martlet.common.mirror;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.common.lifecycle.RuleFilter;
import org.martlet.common.model.Timestamp;

/// One rule of a mirror.
///
/// @param priority of the enabled rules that take a version, the highest counts
/// @param filter by prefix and tags
/// @param storageClass at the destination; empty for its default
/// @param kmsKey the destination's key for versions with SSE-KMS; empty for that of its account
/// @param notes what an API needs to return the rule as it was written
/// @param added since when the mirror has had such a rule, or when it was last disabled or enabled
public record MirrorRule(
    String id,
    boolean enabled,
    int priority,
    RuleFilter filter,
    Set<Option> options,
    String storageClass,
    String kmsKey,
    Map<String, String> notes,
    Timestamp added) {
  /// What travels besides new versions.
  public enum Option {
    /// Versions from before the rule, and imported ones.
    EXISTING,
    /// Delete markers, but for those of lifecycle rules.
    MARKERS,
    /// Removals of versions, and all that lifecycle rules do.
    REMOVALS,
    /// Changes of a replica, back to where it came from.
    REPLICA_CHANGES
  }

  /// The note with the [#origin] of a rule that has been disabled.
  private static final String ORIGIN = "Origin";

  /// For so long, a disabled rule keeps its bucket's tombstones for its removals.
  public static final Duration LONGEST_SUSPENSION = Duration.ofDays(30);

  public MirrorRule {
    options = Sets.immutableEnumSet(options);
    notes = Collections.unmodifiableMap(new TreeMap<>(notes));
  }

  /// A rule for all names.
  public static MirrorRule forAll(Option... options) {
    var all =
        new RuleFilter(
            RuleFilter.Form.SINGLE,
            Optional.empty(),
            Map.of(),
            OptionalLong.empty(),
            OptionalLong.empty());
    return new MirrorRule("all", true, 0, all, Set.of(options), "", "", Map.of(), Timestamp.ZERO);
  }

  public boolean has(Option option) {
    return options.contains(option);
  }

  /// The earliest clock that it covers.
  public Timestamp since() {
    return has(Option.EXISTING) ? Timestamp.ZERO : origin();
  }

  /// Since when it covers new changes. The time in which it was disabled counts.
  public Timestamp origin() {
    return Optional.ofNullable(notes.get(ORIGIN)).map(Timestamp::parse).orElse(added);
  }

  public MirrorRule withOrigin(Timestamp clock) {
    Map<String, String> more = new TreeMap<>(notes);
    more.put(ORIGIN, clock.internal());
    return new MirrorRule(
        id, enabled, priority, filter, options, storageClass, kmsKey, more, added);
  }

  /// Whether it was enabled once, and owes its destination what has changed since.
  public boolean isSuspended() {
    return !enabled && notes.containsKey(ORIGIN);
  }

  /// Whether the removals of its suspension must still be remembered. Every rule needs them,
  /// since a removal can change which version is current.
  public boolean awaitsRemovals(Instant now) {
    return isSuspended() && added.toInstant().plus(LONGEST_SUSPENSION).isAfter(now);
  }

  MirrorRule resumed() {
    return new MirrorRule(
        id,
        enabled || isSuspended(),
        priority,
        filter,
        options,
        storageClass,
        kmsKey,
        notes,
        added);
  }

  public MirrorRule addedAt(Timestamp clock) {
    return new MirrorRule(
        id, enabled, priority, filter, options, storageClass, kmsKey, notes, clock);
  }

  /// Whether it may take versions of this name, if they have the tags.
  public boolean concerns(String name) {
    return enabled && name.startsWith(filter.prefix().orElse(""));
  }
}
