package org.martlet.launcher.store.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The history of one object's name, and the changes that clients can ask for.
public final class Name {
  public final Bucket bucket;
  public final String key;

  final List<Version> versions = new ArrayList<>();
  final Knowledge known = new Knowledge(versions, true);
  final Knowledge acknowledged = new Knowledge(versions, false);

  /// The ids of the last listing, the newest first.
  final List<String> listed = new ArrayList<>();

  final Clocks clocks;
  private final List<Attempt> removalsOfNull = new ArrayList<>();

  Name(Bucket bucket, String key) {
    this.bucket = bucket;
    this.key = key;
    this.clocks = bucket.clocks;
  }

  /// @param content null for a deletion
  /// @return one version, or two if it is not known whether versioning is enabled
  public List<Version> write(Content content, Version.Traits traits, Attempt attempt) {
    Set<Boolean> modes = bucket.versioning.possible();
    List<Version> made =
        modes.stream()
            .map(
                isEnabled ->
                    new Version(
                        content,
                        isEnabled ? null : Version.NULL,
                        attempt.sureIf(modes.size() == 1),
                        traits))
            .toList();
    for (Attempt removal : removalsOfNull) {
      made.stream()
          .filter(one -> one.isNull() && !removal.precedes(attempt))
          .forEach(one -> one.removals.add(removal));
    }
    versions.addAll(made);
    return made;
  }

  public List<Version> delete(Attempt attempt) {
    return write(null, Version.Traits.NONE, attempt);
  }

  /// The deletion that ends a rename. "After a 503, the object may have both names", but not none.
  public void deleteAfter(List<Version> renamed, Attempt attempt) {
    delete(attempt)
        .forEach(deletion -> deletion.successor = renamed.size() == 1 ? renamed.getFirst() : null);
  }

  /// A response has told the id of what was written.
  public void identify(List<Version> made, String id) {
    List<Version> fitting =
        made.stream().filter(one -> one.isNull() == id.equals(Version.NULL)).toList();
    Violation.unless(
        made.isEmpty() || !fitting.isEmpty(), "a write follows the bucket's versioning", id, this);
    if (fitting.size() == 1 && !id.equals(Version.NULL) && known.withId(id).isEmpty()) {
      fitting.getFirst().id = id;
    }
  }

  /// Removes a version, which may be one that only a listing has shown.
  public void remove(String id, Attempt attempt) {
    if (id.equals(Version.NULL)) {
      removalsOfNull.add(attempt.sureIf(false));
    }
    boolean isStranger = versions.stream().noneMatch(one -> id.equals(one.id));
    for (Version version : versions) {
      if (id.equals(version.id)) {
        version.removals.add(
            attempt.sureIf(
                version.write.precedes(attempt)
                    && known.hasHappened(version)
                    && !version.isAwaited));
      } else if (isStranger && (version.id == null || version.mayHaveExpiredForGood(clocks))) {
        version.removals.add(attempt.sureIf(false));
      }
      // "To bring a kept version back, remove the delete marker. It then has no expiry."
      endExpiry(version, attempt.sureIf(false));
    }
  }

  /// "It then has no expiry."
  public void makeCurrent(Version version, Attempt attempt) {
    version.promotions.add(attempt);
    version.expiry.set(Version.Expiry.NEVER, attempt);
  }

  private void endExpiry(Version version, Attempt attempt) {
    if (version.expiry.may(one -> one.keeps() && clocks.mayHaveCome(one.at()))) {
      version.expiry.set(Version.Expiry.NEVER, attempt);
    }
  }

  /// Changes the current version in place.
  public void change(Attempt attempt, BiConsumer<Version, Attempt> change) {
    List<Version> bodies = mayShow();
    bodies.forEach(one -> change.accept(one, attempt.sureIf(bodies.size() == 1)));
  }

  public void expire(Instant at, Attempt attempt) {
    boolean isEnabled = bucket.versioning.must(on -> on);
    change(
        attempt,
        (one, its) -> one.expiry.set(new Version.Expiry(at, isEnabled || !one.isNull()), its));
  }

  /// A change of the current version was acknowledged, and no step came in between. So no deletion
  /// that a service has begun before takes that version.
  public void secured() {
    List<Version> bodies = mayShow();
    if (bodies.size() == 1
        && !bodies.getFirst().content.isLinked()
        && bodies.getFirst().promotions.isEmpty()) {
      versions.removeIf(one -> one.hides == bodies.getFirst());
    }
  }

  /// All replicas become equal before the next read, which then tells what the services have done.
  public void converges() {
    for (Version version : versions) {
      version.written = version.written.converged();
      version.removable = version.removable.converged();
      version.hasSpread = !version.write.isOpen();
    }
  }

  public void diskIsLost() {
    versions.forEach(version -> version.hasMetLoss |= !version.hasSpread);
  }

  /// "A failed write can stay in the bucket's listing although its disk is gone."
  public boolean mayBeStranded(Reads.Row row) {
    return versions.stream()
        .filter(one -> one.hasMetLoss && !known.hasHappened(one) && !one.write.isRefused())
        .filter(one -> one.hasBody() && one.content.size() == row.size())
        .anyMatch(one -> one.id == null || one.id.equals(row.id()));
  }

  /// The bodies that may be current.
  public List<Version> mayShow() {
    return known.mayBeCurrent().stream().filter(Version::hasBody).toList();
  }

  public boolean mayBeAbsent() {
    return known.mayBeAbsent(clocks);
  }

  public boolean mayLackBody(String id) {
    return known.mayLackBody(id, clocks);
  }

  /// The body with an id other than `null`.
  public Optional<Version> body(String id) {
    return known.withId(id).stream().filter(one -> one.hasBody() && !one.isNull()).findFirst();
  }

  /// The ids that a client may know of, the newest first.
  public List<String> ids() {
    List<String> unlisted =
        known.mayBeThere().reversed().stream()
            .filter(one -> one.id != null && (one.hasBody() || !one.isNull()))
            .map(one -> one.id)
            .filter(id -> !listed.contains(id))
            .toList();
    return Stream.concat(unlisted.stream(), listed.stream()).distinct().toList();
  }

  /// All ids that its bodies have had.
  public List<String> formerIds() {
    return versions.stream()
        .filter(one -> one.id != null && one.hasBody())
        .map(one -> one.id)
        .distinct()
        .toList();
  }

  public String path() {
    return "/" + bucket.name + "/" + key;
  }

  @Override
  public String toString() {
    List<Version> told =
        versions.stream()
            .filter(one -> !known.mustBeGone(one) || versions.size() - versions.indexOf(one) <= 4)
            .toList();
    return path() + " at " + clocks.now() + told;
  }
}
