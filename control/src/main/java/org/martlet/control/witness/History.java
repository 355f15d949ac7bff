package org.martlet.control.witness;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The stamps that a disk has had. Ticks alone would not do: an old image that runs for a while
/// reaches the ticks that it has missed.
///
/// @param floor it has missed nothing up to this tick, or has given up its vote for that
/// @param runs the last stamp of each recent run, the oldest first
record History(long floor, List<Stamp> runs) {
  static final History NONE = new History(0, List.of());
  static final int MAX_RUNS = 16;

  History {
    runs = List.copyOf(runs);
    if (floor < 0 || floor > Stamp.MAX_TICK || runs.size() > MAX_RUNS) {
      throw new IllegalArgumentException("a history is out of range");
    }
  }

  Optional<Stamp> newest() {
    return runs.isEmpty() ? Optional.empty() : Optional.of(runs.getLast());
  }

  boolean covers(Stamp stamp) {
    return stamp.tick() <= floor
        || runs.stream().anyMatch(own -> own.run() == stamp.run() && own.tick() >= stamp.tick());
  }

  /// With the next stamp, which continues the last run or begins one.
  History stamped(long run) {
    List<Stamp> next = new ArrayList<>(runs);
    if (newest().filter(last -> last.run() == run).isPresent()) {
      next.removeLast();
    }
    next.add(new Stamp(run, top() + 1));
    return new History(next.size() > MAX_RUNS ? next.removeFirst().tick() : floor, next);
  }

  /// For a disk that has given up its vote because it lacks these stamps.
  History beyond(Collection<Stamp> missed) {
    return new History(missed.stream().mapToLong(Stamp::tick).reduce(top(), Math::max), List.of());
  }

  long top() {
    return Math.max(floor, newest().map(Stamp::tick).orElse(0L));
  }
}
