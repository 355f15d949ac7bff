package org.martlet.e2e.chaos;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.e2e.chaos.Damage.Kind;

/// What was broken when, and so which requests had to be served.
///
/// Faults are *tolerated* if the disks that they leave to a proxy are a majority of the primaries
/// of every partition, and have k fragments of every body: the plan of `martlet cluster apply` then
/// says "all requests are served". A request is judged by all faults that it has overlapped, as if
/// they had come together.
///
/// Threads: one at a time.
final class Timeline {
  private static final int INSUFFICIENT_STORAGE = 507;
  private static final long OPEN = Long.MAX_VALUE;

  /// The primaries of some partitions, and how many of them a request needs.
  record Quorum(Set<Slot> primaries, int needed) {}

  private static final class Span {
    final String fault;
    final Damage damage;
    final long began;
    long struck = OPEN;
    long ended = OPEN;

    Span(String fault, Damage damage, long began) {
      this.fault = fault;
      this.damage = damage;
      this.began = began;
    }
  }

  private final InstantSource clock;
  private final long noticing;
  private final List<Span> spans = new ArrayList<>();
  private final Set<Quorum> quorums = new HashSet<>();

  /// @param noticing how long after a fault the requests begin by which proxies learn of it
  Timeline(InstantSource clock, Duration noticing) {
    this.clock = clock;
    this.noticing = noticing.toMillis();
  }

  /// Adds the partitions of rings. While data moves, requests need those of earlier rings, too.
  void place(Set<Quorum> more) {
    quorums.addAll(more);
  }

  /// Forgets faults and rings. No request may be under way.
  void clear() {
    spans.clear();
    quorums.clear();
  }

  /// Before a fault is caused.
  void begin(String fault, Damage damage) {
    spans.add(new Span(fault, damage, clock.millis()));
  }

  /// All faults that have begun are in effect now.
  void struck() {
    spans.forEach(span -> span.struck = Math.min(span.struck, clock.millis()));
  }

  /// The cluster shows no sign of these any more.
  void end(Predicate<Damage> mended) {
    struck();
    open().filter(span -> mended.test(span.damage)).forEach(span -> span.ended = clock.millis());
  }

  private Stream<Span> open() {
    return spans.stream().filter(span -> span.ended == OPEN);
  }

  /// What reads may be held to now.
  Grade grade() {
    long machines = open().map(span -> span.damage.machine()).filter(m -> m > 0).distinct().count();
    if (machines > 1) {
      return Grade.MANY;
    }
    if (open().anyMatch(span -> span.damage.kind() == Kind.COPIES)) {
      return Grade.LOSS;
    }
    return machines == 1 ? Grade.ONE : Grade.CALM;
  }

  /// The machines whose proxies need not serve now.
  Set<Integer> machinesAway() {
    return open()
        .filter(span -> span.damage.kind() == Kind.MACHINE)
        .map(span -> span.damage.machine())
        .collect(Collectors.toSet());
  }

  /// Why a request was allowed to fail.
  enum Excuse {
    TOO_MUCH_BROKEN,
    NO_SPACE,
    RACE
  }

  Optional<Excuse> excuse(Failure failure) {
    List<Span> met = metBy(failure);
    if (!quorums.stream().allMatch(quorum -> isLeft(quorum, failure.proxy(), met))) {
      return Optional.of(Excuse.TOO_MUCH_BROKEN);
    }
    if (failure.status() == INSUFFICIENT_STORAGE) {
      boolean full = met.stream().anyMatch(span -> span.damage.kind() == Kind.SPACE);
      return full && failure.needsSpace() ? Optional.of(Excuse.NO_SPACE) : Optional.empty();
    }
    boolean raced =
        switch (failure.rivalry()) {
          case NONE -> false;
          case PLAIN ->
              met.stream()
                  .anyMatch(
                      span ->
                          span.damage.machine() > 0 && failure.began() - noticing <= span.struck);
          case CONDITIONAL -> true;
        };
    return raced && failure.status() == 503 ? Optional.of(Excuse.RACE) : Optional.empty();
  }

  private List<Span> metBy(Failure failure) {
    return spans.stream()
        .filter(span -> span.began <= failure.ended() && failure.began() <= span.ended)
        .toList();
  }

  private static boolean isLeft(Quorum quorum, int proxy, List<Span> met) {
    return quorum.primaries().stream()
            .filter(slot -> met.stream().noneMatch(span -> span.damage.hidden().test(proxy, slot)))
            .count()
        >= quorum.needed();
  }

  /// The faults during a request, or else the last one before it.
  String faultsOf(Failure failure) {
    List<Span> met = metBy(failure);
    if (!met.isEmpty()) {
      return met.stream()
          .map(span -> span.fault + " since " + Instant.ofEpochMilli(span.began))
          .collect(Collectors.joining(", "));
    }
    return spans.stream()
        .filter(span -> span.ended < failure.began())
        .max(Comparator.comparingLong(span -> span.ended))
        .map(
            span ->
                "none; %s ended %d ms before".formatted(span.fault, failure.began() - span.ended))
        .orElse("none");
  }
}
