package org.martlet.launcher.store.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What the names of a bucket showed at a time, to which a restore can go back.
public final class Snapshot {
  public final Instant time;
  private final Bucket bucket;

  /// Only of the names that leave no doubt; empty for one without an object.
  private final Map<String, Optional<Version>> shown = new HashMap<>();

  private final Set<String> doubtful = new HashSet<>();

  public Snapshot(Bucket bucket) {
    this.bucket = bucket;
    this.time = bucket.clocks.now();
    for (Name name : bucket.names()) {
      List<Version> current = name.known.mayBeCurrent();
      if (current.size() <= 1 && isPlain(name)) {
        shown.put(name.key, current.stream().filter(Version::hasBody).findFirst());
      } else {
        doubtful.add(name.key);
      }
    }
  }

  /// Whether none of the manual's limits of a restore concerns the name.
  private static boolean isPlain(Name name) {
    return name.versions.stream()
        .filter(one -> !one.write.isRefused())
        .allMatch(
            one ->
                one.write.isAcknowledged()
                    && name.known.stands(one)
                    && !one.isDispensable
                    && !one.mayHaveExpired(name.clocks)
                    && one.promotions.stream().allMatch(Attempt::isRefused));
  }

  /// Enters a restore. It removes no version, whatever else happens.
  ///
  /// @param attempt its start: "what clients write after the restore has begun stays current"
  /// @return to call if it has ended and has left no name
  public Runnable restore(Attempt attempt) {
    List<Runnable> results = new ArrayList<>();
    for (Name name : bucket.names()) {
      // The version of that time "may have been a `null` that is overwritten".
      boolean mayBeGone =
          name.versions.stream().anyMatch(one -> one.isNull() && one.write.until().isAfter(time));
      boolean isExact =
          !mayBeGone
              && !doubtful.contains(name.key)
              && isPlain(name)
              && name.known.mayBeCurrent().size() <= 1;
      Optional<Version> then = shown.getOrDefault(name.key, Optional.empty());
      Optional<Version> now = name.mayShow().stream().findFirst();
      Attempt anything = attempt.sureIf(false);
      shuffle(name, anything);
      int count = name.versions.size();
      results.add(
          () -> {
            boolean isUntouched =
                name.versions.size() == count
                    && name.versions.stream()
                        .noneMatch(
                            one ->
                                one.mayBeRemovedByClient()
                                    || one.mayHaveExpired(name.clocks)
                                    || one.ranks().size() > 2);
            // If versioning was suspended meanwhile, the kind of its delete marker is unknown.
            if (isExact && isUntouched && bucket.versioning.must(on -> on)) {
              anything.end(Attempt.Outcome.REFUSED, name.clocks);
              if (!then.equals(now)) {
                then.ifPresentOrElse(
                    version -> version.promotions.add(attempt), () -> name.delete(attempt));
              }
            }
          });
    }
    return () -> results.forEach(Runnable::run);
  }

  /// Any version may become current, or none.
  private static void shuffle(Name name, Attempt attempt) {
    for (Version version : name.known.mayBeThere()) {
      version.promotions.add(attempt);
      version.expiry.set(Version.Expiry.NEVER, attempt);
    }
    name.versions.add(new Version(null, null, attempt, Version.Traits.NONE));
  }
}
