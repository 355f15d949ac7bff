package org.martlet.launcher.store.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Holds what the store shows of a name against its history, and learns from it.
public final class Reads {
  /// An entry of a listing.
  ///
  /// @param size -1 for a delete marker
  public record Row(String id, int size) {}

  /// What clients can change in place.
  public record Labels(boolean isTagged, String note) {}

  private final Name name;
  private final Knowledge known;
  private final Knowledge acknowledged;

  public Reads(Name name) {
    this.name = name;
    this.known = name.known;
    this.acknowledged = name.acknowledged;
  }

  /// A GET of the name has returned a body.
  ///
  /// @return the id of its version. The response to a symlink has that of its target
  public String current(String id, byte[] bytes, Instant asked) {
    Optional<Version> link =
        name.mayShow().stream()
            .filter(one -> one.content.isLinked() && Arrays.equals(one.content.bytes(), bytes))
            .findFirst();
    if (link.isEmpty()) {
      currentVersion(id, bytes, asked);
    }
    return link.map(one -> one.id).orElse(id);
  }

  private void currentVersion(String id, byte[] bytes, Instant asked) {
    List<Version> current = new ArrayList<>(find(id, bytes));
    current.retainAll(known.mayBeCurrent());
    Violation.unless(!current.isEmpty(), "a read shows the newest version", id, bytes.length, name);
    Instant past = asked.minus(name.clocks.skew());
    Violation.unless(
        current.stream().anyMatch(one -> one.expiry.may(expiry -> expiry.at().isAfter(past))),
        "an expired object is not shown",
        id,
        name);
    if (current.size() == 1) {
      read(current.getFirst());
      name.versions.removeIf(
          one ->
              one.hides == current.getFirst()
                  && one.written == Version.Licence.UNTIL_READ
                  && one.hides.promotions.isEmpty());
    }
  }

  /// A GET begins that other requests may overlap.
  ///
  /// @return takes its body
  public Consumer<byte[]> begin() {
    List<Version> gone = name.versions.stream().filter(known::mustBeGone).toList();
    return bytes ->
        Violation.unless(
            name.versions.stream()
                .filter(one -> one.hasBody() && !gone.contains(one))
                .anyMatch(
                    one -> one.content.isLinked() || Arrays.equals(bytes, one.content.bytes())),
            "a read returns the bytes that were written",
            bytes.length,
            name);
  }

  /// A GET of the name has returned 404.
  public void absent() {
    Violation.unless(name.mayBeAbsent(), "an acknowledged object is there", name);
    List<Version> causes =
        known.mayBeCurrent().stream()
            .filter(one -> !one.hasBody() || one.mayHaveExpired(name.clocks))
            .toList();
    if (!known.mayBeEmpty() && causes.size() == 1 && !causes.getFirst().hasBody()) {
      read(causes.getFirst());
    }
  }

  /// A GET of a version has returned a body.
  ///
  /// @param retention [Instant#MIN] for none
  public void version(String id, byte[] bytes, Labels labels, Instant retention, boolean isHeld) {
    List<Version> found = find(id, bytes);
    labels(id, labels);
    Violation.unless(
        found.stream()
            .anyMatch(
                one ->
                    one.retention.may(until -> !until.isAfter(retention))
                        && one.held.may(on -> on == isHeld)),
        "an acknowledged lock holds",
        id,
        retention,
        isHeld,
        name);
    if (found.size() == 1) {
      read(found.getFirst());
    }
  }

  public void labels(String id, Labels labels) {
    Violation.unless(
        known.withId(id).stream()
                .anyMatch(
                    one ->
                        one.tagged.may(on -> on == labels.isTagged)
                            && one.note.may(labels.note::equals))
            || name.mayShow().stream().anyMatch(one -> one.content.isLinked()),
        "acknowledged tags and metadata hold",
        id,
        labels,
        name);
  }

  /// A GET of a version has found no body.
  public void missing(String id) {
    Violation.unless(name.mayLackBody(id), "an acknowledged version is there", id, name);
    name.body(id)
        .filter(one -> known.hasHappened(one) && !one.isAwaited)
        .ifPresent(one -> one.wasMissed = true);
  }

  private void read(Version version) {
    version.wasRead = true;
    if (version.hasBody()) {
      version.isAwaited = false;
      version.removable =
          version.removable == Version.Licence.UNTIL_READ
              ? Version.Licence.NONE
              : version.removable;
    }
    if (version.successor != null) {
      version.successor.wasRead = true;
    }
    if (version.isNull() && version.hasBody()) {
      known.withId(Version.NULL).stream()
          .filter(rival -> rival != version && rival.write.isAcknowledged())
          .forEach(rival -> rival.wasMissed = true);
    }
  }

  private List<Version> find(String id, byte[] bytes) {
    List<Version> same =
        name.versions.stream()
            .filter(one -> one.hasBody() && one.content.size() == bytes.length)
            .toList();
    Violation.unless(
        !same.isEmpty() && Arrays.equals(bytes, same.getFirst().content.bytes()),
        "a read returns the bytes that were written",
        id,
        bytes.length,
        name);
    if (isStranger(id)) {
      adopt(id, same);
    }
    List<Version> found =
        known.withId(id).stream()
            .filter(one -> one.hasBody() && one.content.size() == bytes.length)
            .toList();
    Violation.unless(
        !found.isEmpty(), "what was deleted or refused is gone", id, bytes.length, name);
    return found;
  }

  private boolean isStranger(String id) {
    return !id.equals(Version.NULL) && name.versions.stream().noneMatch(one -> id.equals(one.id));
  }

  /// Finds the write that has left a version. One that was not acknowledged may leave several.
  private void adopt(String id, List<Version> same) {
    List<Version> origins =
        same.stream()
            .filter(
                one ->
                    !one.isNull()
                        && !one.write.isRefused()
                        && (one.id == null || !one.write.isAcknowledged()))
            .toList();
    if (origins.size() == 1 && origins.getFirst().id == null) {
      origins.getFirst().id = id;
    } else if (!origins.isEmpty()) {
      name.versions.add(anyOf(origins, id));
    }
  }

  private static Version anyOf(List<Version> origins, String id) {
    Attempt span =
        new Attempt(
            Collections.min(origins.stream().map(one -> one.write.from).toList()),
            Collections.max(
                origins.stream()
                    .flatMap(one -> one.ranks().stream())
                    .map(Attempt::until)
                    .toList()));
    Set<Instant> expiries =
        origins.stream().flatMap(one -> one.traits().expiry().stream()).collect(Collectors.toSet());
    Version any =
        new Version(
            origins.getFirst().content,
            id,
            span,
            new Version.Traits(
                expiries,
                Set.of(false, true),
                Set.of(Instant.MIN),
                origins.stream()
                    .flatMap(one -> one.note.possible().stream())
                    .collect(Collectors.toSet())));
    for (Version origin : origins) {
      any.removable = any.removable.or(origin.removable);
      any.removals.addAll(origin.removals.stream().map(one -> one.sureIf(false)).toList());
      if (origin.id == null) {
        // From now on, changes by this id pass it by.
        origin.removals.add(span);
      }
    }
    return any;
  }

  /// A listing of objects has this size for the name, or lacks the name.
  public void listed(OptionalInt size) {
    boolean isRight =
        size.isEmpty()
            ? acknowledged.mayBeAbsent(name.clocks)
            : acknowledged.mayBeCurrent().stream().anyMatch(one -> fits(one, size.getAsInt()));
    Violation.unless(isRight, "a listing shows every acknowledged change", size, name);
  }

  /// A listing of versions has these rows for the name.
  public void listed(List<Row> rows) {
    name.listed.clear();
    rows.forEach(row -> name.listed.add(row.id));
    for (Row row : rows) {
      Stream<Version> meant =
          isStranger(row.id)
              ? name.versions.stream()
                  .filter(
                      one ->
                          !one.isNull()
                              && !one.write.isRefused()
                              && (one.id == null || !one.write.isAcknowledged()))
              : acknowledged.withId(row.id).stream();
      Violation.unless(
          meant.anyMatch(one -> fits(one, row.size)),
          "a listing has only versions that may be there",
          row,
          name);
    }
    for (Version version : acknowledged.mayBeThere()) {
      if (version.id != null && !name.listed.contains(version.id)) {
        boolean mayLack =
            version.hasBody()
                ? acknowledged.mayLackBody(version.id, name.clocks)
                : version.isNull() || version.isDispensable || !acknowledged.stands(version);
        Violation.unless(mayLack, "a listing has every acknowledged version", version.id, name);
      }
    }
  }

  private static boolean fits(Version version, int size) {
    return version.hasBody()
        ? size == version.content.size() || (size >= 0 && version.content.isLinked())
        : size < 0;
  }
}
