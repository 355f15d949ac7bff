package org.martlet.control.where;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.control.where.WhereReport.Fragment;
import org.martlet.control.where.WhereReport.Place;

/// Explains what was found of a body in fragments.
record BodyVerdict(WhereReport.Body body) {
  boolean healthy() {
    return inPlace() == primaries()
        && body.fragments().stream().allMatch(one -> one.damage().isEmpty());
  }

  boolean isLost() {
    return sound() < body.needed();
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(summary()));
    body.fragments()
        .forEach(one -> about(one).ifPresent(what -> lines.add(one.place().name() + " " + what)));
    return lines;
  }

  private long primaries() {
    return body.fragments().stream()
        .map(Fragment::place)
        .filter(Place::isPrimary)
        .distinct()
        .count();
  }

  private long inPlace() {
    return body.fragments().stream().filter(one -> one.verified() && one.atHome()).count();
  }

  /// Two fragments of one index count once, unless they are whole copies.
  private long sound() {
    Stream<Fragment> sound = body.fragments().stream().filter(Fragment::verified);
    return body.needed() == 1 ? sound.count() : sound.map(Fragment::index).distinct().count();
  }

  private String summary() {
    String what = body.needed() == 1 ? "replicas" : "fragments";
    long spare = sound() - body.needed();
    if (spare < 0) {
      return "Its body CANNOT be read: it needs %d of its %s, and has %d. Bring back devices that are away, and ask all devices (--all)."
          .formatted(body.needed(), what, sound());
    }
    return "%d of %d %s of its body are sound and in place; it can lose %s more."
        .formatted(inPlace(), primaries(), what, spare == 0 ? "NO" : Long.toString(spare));
  }

  private Optional<String> about(Fragment one) {
    String repair = isLost() ? "." : ": repair restores it.";
    if (one.fault() != null) {
      return Optional.of("does not answer: " + one.fault());
    }
    if (one.index() == null) {
      return Optional.ofNullable(one.home()).map(home -> "lacks fragment " + home + repair);
    }
    if (!one.damage().isEmpty()) {
      return Optional.of(
          "has a damaged fragment %d (%s): the next read or audit quarantines it."
              .formatted(one.index(), String.join("; ", one.damage())));
    }
    return one.atHome()
        ? Optional.empty()
        : Optional.of("has fragment " + one.index() + " of another device: it will hand it over.");
  }
}
