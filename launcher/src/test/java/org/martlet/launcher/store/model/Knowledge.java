package org.martlet.launcher.store.model;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// What follows from the history of one name: which versions must be there, may be there, or must
/// be gone, and which may be current.
///
/// @param countsReads whether reads bind, too: "no read goes back in time". They do not bind
///     listings: "a write that got 503 can be readable before it is listed"
record Knowledge(List<Version> versions, boolean countsReads, Set<Version> gone) {
  Knowledge(List<Version> versions, boolean countsReads) {
    this(versions, countsReads, new HashSet<>());
  }

  boolean hasHappened(Version version) {
    return version.write.isAcknowledged() || (countsReads && version.wasRead);
  }

  boolean mustBeGone(Version version) {
    return gone.contains(version) || (hasEnded(version) && gone.add(version));
  }

  private boolean hasEnded(Version version) {
    return version.write.isRefused()
        || (countsReads && version.wasMissed)
        || version.removals.stream().anyMatch(Attempt::isAcknowledged)
        || (version.isNull()
            && versions.stream()
                .anyMatch(
                    other ->
                        other.isNull()
                            && hasHappened(other)
                            && version.write.precedes(other.write)));
  }

  List<Version> mayBeThere() {
    return versions.stream().filter(version -> !mustBeGone(version)).toList();
  }

  /// The versions that may have an id. Several writes can compete for `null`.
  List<Version> withId(String id) {
    return mayBeThere().stream().filter(version -> id.equals(version.id)).toList();
  }

  /// Whether it must be there, unless another `null` is there in its place.
  boolean stands(Version version) {
    return hasHappened(version)
        && !mustBeGone(version)
        && !version.isAwaited
        && (version.isNull() ? withId(Version.NULL) : List.of(version))
            .stream()
                .noneMatch(
                    one -> one.mayBeRemovedByClient() || one.removable != Version.Licence.NONE);
  }

  /// "Swift's `PUT ?version-id=` makes the name forget which version was made current before."
  Attempt certainRank(Version version) {
    if (version.promotions.isEmpty()) {
      return version.write;
    }
    Attempt last = version.ranks().getLast();
    boolean isLatest =
        versions.stream()
            .filter(other -> other != version)
            .flatMap(other -> other.promotions.stream())
            .allMatch(other -> other.isRefused() || other.precedes(last));
    return last.isAcknowledged() && isLatest ? last : version.write;
  }

  boolean isAbove(Version upper, Version lower) {
    Attempt rank = certainRank(upper);
    return lower.ranks().stream().allMatch(one -> one.precedes(rank));
  }

  List<Version> mayBeCurrent() {
    List<Version> there = mayBeThere();
    List<Version> standing = there.stream().filter(this::stands).toList().reversed();
    return there.stream()
        .filter(lower -> standing.stream().noneMatch(upper -> covers(upper, lower)))
        .toList();
  }

  private boolean covers(Version upper, Version lower) {
    return isAbove(upper, lower) && (!upper.isDispensable || lower.write.isAcknowledged());
  }

  boolean mayBeEmpty() {
    return versions.stream().noneMatch(this::stands);
  }

  boolean mayBeAbsent(Clocks clocks) {
    return mayBeEmpty()
        || mayBeCurrent().stream().anyMatch(one -> !one.hasBody() || one.mayHaveExpired(clocks));
  }

  boolean mayLackBody(String id, Clocks clocks) {
    List<Version> named = withId(id);
    return named.stream().noneMatch(this::stands)
        || named.stream().anyMatch(one -> !one.hasBody() || one.mayHaveExpiredForGood(clocks));
  }
}
