package org.martlet.launcher.store.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// What expiries and lifecycle rules allow the services to do to a name, and what they demand.
record Ageing(Name name, Knowledge known, Clocks clocks) {
  /// "When its lock has ended, it goes within 32 days", and a rule has up to three.
  private static final Duration LONGEST_DELAY = Duration.ofDays(39);

  Ageing(Name name) {
    this(name, name.known, name.clocks);
  }

  void allow(Set<Rule> rules, Version.Licence licence) {
    for (Version version : known.mayBeThere()) {
      version.expiry.possible().stream()
          .map(Version.Expiry::at)
          .filter(clocks::mayHaveCome)
          .min(Instant::compareTo)
          .ifPresent(at -> hide(version, at, licence));
    }
    for (Rule rule : rules) {
      for (Version version : name.mayShow()) {
        if (maySelect(rule, version) && clocks.mayBeOld(version.write.from, rule.days())) {
          hide(version, clocks.now(), licence);
        }
      }
      for (Version version : known.mayBeThere()) {
        version.isDispensable |= !version.hasBody() && rule.days() > 0;
        if (maySelect(rule, version)
            && !version.isLocked(clocks)
            && mayBeSuperseded(version, rule)) {
          version.removable = version.removable.or(licence);
        }
      }
    }
  }

  /// For each version that a rule would remove but for one detail, the safeguard that keeps it.
  Stream<Safeguard> spared(Rule rule) {
    List<Version> current = name.mayShow();
    return known.mayBeThere().stream()
        .filter(version -> version.hasBody() && known.stands(version))
        .flatMap(version -> whySpared(version, rule, current.contains(version)).stream());
  }

  private Optional<Safeguard> whySpared(Version version, Rule rule, boolean isCurrent) {
    if ((isCurrent ? rule.days() : rule.noncurrentDays()) == 0) {
      return Optional.empty();
    }
    Rule uncounted = new Rule(0, rule.noncurrentDays(), 0, 0, false);
    boolean isOld =
        isCurrent
            ? clocks.mayBeOld(version.write.from, rule.days())
            : mayBeSuperseded(version, uncounted);
    if (!maySelect(rule, version)) {
      return Optional.of(Safeguard.LIFECYCLE_OBEYS_THE_TAGS).filter(any -> isOld);
    }
    if (!isOld) {
      return Optional.of(
          isCurrent
              ? Safeguard.LIFECYCLE_WAITS_FOR_THE_AGE
              : Safeguard.LIFECYCLE_WAITS_FOR_THE_NONCURRENT_DAYS);
    }
    if (!isCurrent && !mayBeSuperseded(version, rule)) {
      return Optional.of(Safeguard.LIFECYCLE_KEEPS_THE_NEWER_VERSIONS);
    }
    return Optional.of(Safeguard.LIFECYCLE_SPARES_LOCKED_VERSIONS)
        .filter(any -> !isCurrent && version.isLocked(clocks));
  }

  private static boolean maySelect(Rule rule, Version version) {
    return !rule.needsTag() || version.tagged.may(on -> on);
  }

  /// A service's deletion stands directly above the version that it has judged. So it hides no
  /// write that began after that version was acknowledged.
  private void hide(Version version, Instant since, Version.Licence licence) {
    Instant place =
        Collections.max(
                version.ranks().stream()
                    .map(rank -> rank.isOpen() ? clocks.now() : rank.until())
                    .toList())
            .plusNanos(1);
    // While a write or a choice is open, the place moves with each step. One deletion spans them
    // all.
    boolean isOpen = version.ranks().stream().anyMatch(Attempt::isOpen);
    for (boolean isNull : kinds(version)) {
      Version deletion =
          name.versions.stream()
              .filter(
                  one ->
                      one.hides == version
                          && one.isNull() == isNull
                          && (one.write.until().equals(place) || (isOpen && !one.wasRead))
                          && !one.mayBeRemovedByClient())
              .findFirst()
              .orElseGet(
                  () -> {
                    Version made =
                        new Version(
                            null,
                            isNull ? Version.NULL : null,
                            new Attempt(place, place),
                            Version.Traits.NONE);
                    made.hides = version;
                    made.since = since;
                    name.versions.add(made);
                    return made;
                  });
      deletion.write.extendTo(place);
      deletion.written = deletion.written.or(licence);
    }
  }

  /// Whether the deletion takes the place of the version `null`.
  private Set<Boolean> kinds(Version version) {
    Set<Boolean> kinds = new TreeSet<>();
    name.bucket.versioning.possible().forEach(isEnabled -> kinds.add(!isEnabled));
    // "An expiry keeps the meaning that it had when it was set."
    version.expiry.possible().stream()
        .filter(one -> clocks.mayHaveCome(one.at()))
        .forEach(one -> kinds.add(!one.keeps()));
    return kinds;
  }

  private boolean mayBeSuperseded(Version version, Rule rule) {
    Attempt rank = known.certainRank(version);
    List<Version> newer =
        known.mayBeThere().stream()
            .filter(other -> other != version && !known.isAbove(version, other))
            .toList();
    // "A restored object has its old date", and the newest versions are those with the last dates.
    List<Version> younger =
        known.mayBeThere().stream()
            .filter(other -> other != version && other.hasBody())
            .filter(other -> !other.write.precedes(version.write))
            .toList();
    boolean isSurplus =
        !version.hasBody()
            || (younger.size() >= rule.newer()
                && Stream.concat(younger.stream(), newer.stream()).distinct().count()
                    > rule.newer());
    // What has taken its place may have been overwritten since, or removed by the rule.
    Stream<Version> successors =
        name.versions.stream()
            .filter(
                other ->
                    other != version
                        && !other.write.isRefused()
                        && other.removals.stream().noneMatch(Attempt::isAcknowledged));
    return isSurplus
        && !newer.isEmpty()
        && successors.anyMatch(
            other ->
                other.ranks().stream()
                    .filter(its -> !its.precedes(rank))
                    .anyMatch(
                        its ->
                            clocks.mayBeOld(
                                its == other.write ? other.since : its.from,
                                rule.noncurrentDays())));
  }

  /// Checks a version that is still there although a rule has been in force for long.
  void checkNotOverdue(String id, boolean isCurrent, Rule rule) {
    Instant longAgo = clocks.now().minus(LONGEST_DELAY);
    for (Version version : known.withId(id)) {
      boolean isSelected =
          version.hasBody()
              && known.withId(id).stream().filter(Version::hasBody).count() == 1
              && (!rule.needsTag() || version.tagged.must(on -> on));
      boolean isFree = version.held.must(on -> !on) && version.retention.must(longAgo::isAfter);
      boolean isDue =
          isCurrent
              ? rule.days() > 0
              : rule.noncurrentDays() > 0
                  && rule.newer() == 0
                  && isFree
                  && name.versions.stream()
                      .anyMatch(
                          other ->
                              other.write.isAcknowledged()
                                  && known.stands(other)
                                  && known.isAbove(other, version));
      Violation.unless(!isSelected || !isDue, "a rule removes what is due", id, rule, name);
    }
  }
}
