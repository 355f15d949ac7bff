package org.martlet.common.ring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/// The current ring, and previous ones that may still be needed.
///
/// When the placement changes, the old ring is kept until [#settled] says that all its partitions
/// have moved: a read that finds nothing on the primaries also asks the old ones. If the placement
/// changes again meanwhile, both old rings are kept, up to [#MAX_PREVIOUS].
///
/// A ring with the same placement (a new address, another weight) replaces the current one without
/// keeping it. So does a ring that only has more partitions, if there is a previous ring already:
/// data that still moves can be found. If there is none, the current ring becomes the previous one,
/// because the handoffs depend on the number of partitions.
///
/// - Threads: any. A caller that needs several facts about one ring must call [#current] only once.
public final class RingHolder {
  /// How many previous rings are kept; beyond that, the oldest is dropped.
  static final int MAX_PREVIOUS = 3;

  private final LongSupplier nanos;
  private volatile State state;

  /// One device of each server that a ring here has had, by its address for replication.
  private final Map<String, RingDevice> servers = new LinkedHashMap<>();

  public RingHolder(Ring first) {
    this(first, List.of(), System::nanoTime);
  }

  /// @param previous the rings from before a restart, the newest first
  /// @param nanos a monotonic clock
  public RingHolder(Ring first, List<Ring> previous, LongSupplier nanos) {
    this.nanos = nanos;
    this.state = new State(first, List.copyOf(previous), nanos.getAsLong());
    previous.forEach(this::noteServers);
  }

  public Ring current() {
    return state.current;
  }

  /// How long this process has had the current ring without a break.
  public Duration age() {
    long since = state.since;
    return Duration.ofNanos(nanos.getAsLong() - since);
  }

  /// The rings before the last changes of placement, the newest first; empty if nothing changed or
  /// all has settled.
  public List<Ring> previous() {
    return state.previous;
  }

  /// One device of each server that earlier rings had, and the current one lacks. They are still
  /// known after [#settled], which may speak only for this process.
  public synchronized List<RingDevice> formerServers() {
    Map<String, RingDevice> former = new LinkedHashMap<>(servers);
    current().devices().forEach(device -> former.remove(device.replicationAddress()));
    return List.copyOf(former.values());
  }

  private void noteServers(Ring ring) {
    ring.devices().forEach(device -> servers.put(device.replicationAddress(), device));
  }

  /// Makes a new ring the current one.
  public synchronized void replace(Ring ring) {
    State old = state;
    noteServers(old.current);
    state = new State(ring, old.previousOf(ring), nanos.getAsLong());
  }

  /// What [#previous] would return if another ring were current.
  List<Ring> previousOf(Ring next) {
    return state.previousOf(next);
  }

  /// Forgets the previous rings, if they are still these. Call this when every partition that they
  /// placed elsewhere has moved.
  ///
  /// @param previous the result of [#previous]
  public synchronized void settled(List<Ring> previous) {
    if (state.previous.equals(previous)) {
      state = new State(state.current, List.of(), state.since);
    }
  }

  private record State(Ring current, List<Ring> previous, long since) {
    List<Ring> previousOf(Ring next) {
      if (next.placesAs(current) || (!previous.isEmpty() && next.hasPrimariesOf(current))) {
        return previous;
      }
      List<Ring> all = new ArrayList<>(List.of(current));
      previous.stream().filter(ring -> !ring.placesAs(next)).forEach(all::add);
      return List.copyOf(all.subList(0, Math.min(all.size(), MAX_PREVIOUS)));
    }
  }
}
