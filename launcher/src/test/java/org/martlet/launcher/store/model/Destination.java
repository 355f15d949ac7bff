package org.martlet.launcher.store.model;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// What the destination of a bucket's mirror must have.
public final class Destination {
  private final boolean takesRemovals;
  private final Set<Version> arrived = new HashSet<>();

  public Destination(boolean takesRemovals) {
    this.takesRemovals = takesRemovals;
  }

  /// @param there the ids of a name at the destination
  /// @param bytes reads one of them, if that succeeds
  /// @param isComplete whether the source says "in sync" or "verified"
  public void compare(
      Name name, Set<String> there, Function<String, Optional<byte[]>> bytes, boolean isComplete) {
    for (Version version : name.versions) {
      if (version.id == null || version.isNull()) {
        continue;
      }
      if (!there.contains(version.id)) {
        Violation.unless(
            !arrived.contains(version) || (takesRemovals && !isKept(name, version)),
            "a destination keeps what has arrived",
            version.id,
            name);
        Violation.unless(
            !isComplete || !isOwed(name, version),
            "a mirror that is in sync has sent every version",
            version.id,
            name);
        continue;
      }
      arrived.add(version);
      Violation.unless(
          !isComplete
              || !takesRemovals
              || version.removals.stream().noneMatch(Attempt::isAcknowledged),
          "a mirror that is in sync has sent every removal",
          version.id,
          name);
      if (version.hasBody() && !version.content.isLinked()) {
        Violation.unless(
            bytes
                .apply(version.id)
                .map(read -> Arrays.equals(read, version.content.bytes()))
                .orElse(takesRemovals && !isKept(name, version)),
            "a replica has the bytes of its source",
            version.id,
            name);
      }
    }
  }

  /// "The destination shows the same version as the source", once that is in sync.
  ///
  /// @param there the ids of a name at the destination
  /// @param shown reads the id of its object there; empty if there is none
  public void compareCurrent(Name name, Set<String> there, Supplier<Optional<String>> shown) {
    List<Version> current = name.known.mayBeCurrent();
    boolean hasAll =
        current.stream()
            .allMatch(one -> !one.isNull() && one.hides == null && there.contains(one.id));
    boolean hasLinks =
        name.versions.stream().anyMatch(one -> one.hasBody() && one.content.isLinked());
    if (hasAll && !hasLinks && !name.known.mayBeEmpty()) {
      Optional<String> id = shown.get();
      Violation.unless(
          id.isPresent()
              ? current.stream().anyMatch(one -> id.get().equals(one.id))
              : name.mayBeAbsent(),
          "a mirror that is in sync shows the current version",
          id,
          name);
    }
  }

  /// @param named the ids in the report of a comparison that has passed
  public void compareReport(Name name, List<Reads.Row> there, Set<String> named) {
    for (Reads.Row row : there) {
      Violation.unless(
          named.contains(row.id())
              || name.versions.stream()
                  .filter(one -> row.id().equals(one.id))
                  .flatMap(one -> one.removals.stream())
                  .noneMatch(Attempt::isAcknowledged),
          "a comparison names what only the destination has",
          row,
          name);
    }
  }

  /// "Lifecycle rules do not remove a version that is `PENDING`."
  private boolean isOwed(Name name, Version version) {
    return version.write.isAcknowledged()
        && (takesRemovals ? isKept(name, version) : !version.mayBeRemovedByClient());
  }

  private static boolean isKept(Name name, Version version) {
    return name.known.stands(version) && !version.isDispensable;
  }
}
