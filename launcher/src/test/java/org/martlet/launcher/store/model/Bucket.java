package org.martlet.launcher.store.model;

import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// A bucket's settings and names.
public final class Bucket {
  public final String name;

  /// Whether it is enabled.
  public final Register<Boolean> versioning = new Register<>(Set.of(false));

  public final Register<Rule> rule = new Register<>(Set.of(Rule.NONE));

  final Clocks clocks;
  private final Map<String, Name> names = new TreeMap<>();

  /// Multipart uploads that nothing may have ended, by their beginning.
  private final Set<Instant> uploads = new HashSet<>();

  private boolean rulesRest;

  public Bucket(String name, Clocks clocks) {
    this.name = name;
    this.clocks = clocks;
  }

  public Name name(String key) {
    return names.computeIfAbsent(key, first -> new Name(this, key));
  }

  public Collection<Name> names() {
    return names.values();
  }

  public Set<Instant> openUploads() {
    return uploads;
  }

  /// The services may act now.
  ///
  /// @param isDisturbed whether a deletion may have reached only some devices
  public void servicesRun(boolean isDisturbed) {
    Set<Rule> rules = rulesRest ? Set.of() : rule.possible();
    names()
        .forEach(
            one ->
                new Ageing(one)
                    .allow(
                        rules,
                        isDisturbed ? Version.Licence.FOR_GOOD : Version.Licence.UNTIL_READ));
    rules.forEach(one -> uploads.removeIf(begun -> clocks.mayBeOld(begun, one.uploadDays())));
  }

  /// For each version that the lifecycle rule must leave alone now, the reason.
  public List<Safeguard> sparedByRule() {
    Set<Rule> rules = rule.possible();
    return rulesRest || rules.size() > 1
        ? List.of()
        : names().stream().flatMap(one -> new Ageing(one).spared(rules.iterator().next())).toList();
  }

  /// For a version that is there after the services have had 40 quiet days.
  public void checkNotOverdue(Name of, String id, boolean isCurrent) {
    if (rule.possible().size() == 1 && !rulesRest) {
      new Ageing(of).checkNotOverdue(id, isCurrent, rule.possible().iterator().next());
    }
  }

  /// Its deletion was acknowledged.
  public void deleted(Attempt attempt) {
    for (Name one : names()) {
      Violation.unless(
          one.mayBeAbsent() && one.ids().stream().allMatch(one::mayLackBody),
          "only an empty bucket is deleted",
          one);
      one.versions.forEach(
          version -> {
            if (!version.write.isOpen()) {
              version.removals.add(
                  attempt.sureIf(version.write.isAcknowledged() && version.hasBody()));
            }
          });
      one.listed.clear();
    }
    versioning.set(false, attempt);
    rule.set(Rule.NONE, attempt);
  }

  /// From now on this is the bucket into which an import brings what it has had so far.
  public void importBegins() {
    rulesRest = true;
    uploads.clear();
    names().forEach(one -> one.versions.forEach(version -> version.isAwaited = true));
  }

  /// The import says that all has arrived, or reads through to its source.
  public void importShowsAll() {
    names().forEach(one -> one.versions.forEach(version -> version.isAwaited = false));
  }

  public void importMayEnd() {
    rulesRest = false;
  }
}
