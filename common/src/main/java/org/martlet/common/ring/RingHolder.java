package org.martlet.common.ring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.model.PartitionId;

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
/// A move ends in two steps. When all data has [#arrived], new primaries vote by themselves. Only
/// when that holds on every server, a proxy may forget the rings without which their word did not
/// count.
///
/// - Threads: any. A caller that needs several facts about one ring must call [#current] only once.
public final class RingHolder {
  /// How many previous rings are kept; beyond that, the oldest is dropped.
  public static final int MAX_PREVIOUS = 3;

  private final LongSupplier nanos;
  private volatile State state;

  /// One device of each server that a ring here has had, by its address for replication.
  private final Map<String, RingDevice> servers = new LinkedHashMap<>();

  private boolean rested;

  /// The keys of the departures whose data is known to be elsewhere.
  private final Set<String> heard = new HashSet<>();

  /// Departures that this server has noticed, and that the current ring does not name.
  private List<Departure> unnamed = List.of();

  public RingHolder(Ring first) {
    this(first, List.of(), System::nanoTime);
  }

  /// @param previous the rings from before a restart, the newest first
  /// @param nanos a monotonic clock
  public RingHolder(Ring first, List<Ring> previous, LongSupplier nanos) {
    this.nanos = nanos;
    this.state = new State(first, List.copyOf(previous), Move.RUNS, nanos.getAsLong());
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

  /// The previous rings whose data may still be on its way. A primary that one of them lacks is a
  /// newcomer.
  public List<Ring> moving() {
    State now = state;
    return now.move == Move.RUNS ? now.previous : List.of();
  }

  /// Whether a device of this process may be a newcomer, now or after a restart.
  public boolean mayHaveNewcomers() {
    State now = state;
    return !now.previous.isEmpty() && now.move != Move.NOTED;
  }

  /// Notes that all servers have moved the data of the previous rings, if they are still these. A
  /// storage process without a proxy goes by its own data.
  public synchronized void arrived(List<Ring> previous) {
    if (state.move == Move.RUNS && !previous.isEmpty() && state.previous.equals(previous)) {
      state = state.with(Move.ARRIVED);
    }
  }

  /// The previous rings whose data has arrived, if a restart would not know that yet.
  List<Ring> arrivedUnnoted() {
    State now = state;
    return now.move == Move.ARRIVED ? now.previous : List.of();
  }

  /// From now on, a restart knows that the data has arrived.
  synchronized void arrivalNoted() {
    state = state.with(Move.NOTED);
  }

  /// One device of each server that earlier rings had, and the current one lacks. They are still
  /// known after [#settled], which does not wait long for silent ones.
  public synchronized List<RingDevice> formerServers() {
    Map<String, RingDevice> former = new LinkedHashMap<>(servers);
    current().devices().forEach(device -> former.remove(device.replicationAddress()));
    return List.copyOf(former.values());
  }

  private void noteServers(Ring ring) {
    ring.devices().forEach(device -> servers.put(device.replicationAddress(), device));
  }

  /// Makes a new ring the current one.
  public void replace(Ring ring) {
    replace(ring, List.of());
  }

  /// @param noticed the departures that the ring does not name
  public synchronized void replace(Ring ring, List<Departure> noticed) {
    unnamed = List.copyOf(noticed);
    State old = state;
    noteServers(old.current);
    if (ring.placesAs(old.current)) {
      forgetMoved(old.current, ring);
    }
    if (rested) {
      departures(ring).stream()
          .filter(left -> wereDrained(left, old.current))
          .forEach(left -> heard.add(left.key()));
    }
    rested &= ring.placesAs(old.current);
    List<Ring> previous = old.previousOf(ring);
    boolean hasArrived = old.move != Move.RUNS && previous.equals(old.previous);
    state = new State(ring, previous, hasArrived ? Move.ARRIVED : Move.RUNS, nanos.getAsLong());
  }

  /// A server whose devices only get another address has not left: nobody answers at the old one.
  private void forgetMoved(Ring before, Ring after) {
    before.devices().forEach(device -> servers.remove(device.replicationAddress()));
    before.devices().stream()
        .filter(device -> after.device(device.id()) == null)
        .forEach(device -> servers.put(device.replicationAddress(), device));
  }

  private static boolean wereDrained(Departure left, Ring before) {
    Set<RingDevice> its =
        before.devices().stream().filter(left::includes).collect(Collectors.toSet());
    return !its.isEmpty()
        && IntStream.range(0, before.partitionCount())
            .allMatch(part -> Collections.disjoint(its, before.primaries(new PartitionId(part))));
  }

  /// Whether the primaries of the current ring are known to have got what others had. [#settled]
  /// does not prove that: this process may never have seen the previous ring.
  public synchronized boolean hasRested() {
    return rested;
  }

  /// Notes that, if the ring is still the current one.
  ///
  /// @param isComplete whether the primaries have also copied it to each other, so that the
  ///     departed devices never matter again
  public synchronized void rested(Ring ring, boolean isComplete) {
    if (ring.equals(current())) {
      rested = true;
      if (isComplete) {
        departures(ring).forEach(left -> heard.add(left.key()));
      }
    }
  }

  /// The departures of the current ring that may still matter.
  public synchronized List<Departure> awaited() {
    return departures(current()).stream().filter(left -> !heard.contains(left.key())).toList();
  }

  synchronized List<Departure> departures(Ring ring) {
    return Stream.concat(ring.departures().stream(), unnamed.stream()).toList();
  }

  /// Adds departures of the current ring that it does not name.
  synchronized void notice(List<Departure> noticed) {
    unnamed = List.copyOf(noticed);
  }

  /// Takes over what was known before a restart.
  synchronized void recall(boolean hasRested, Collection<String> heardKeys) {
    rested = hasRested;
    heard.addAll(heardKeys);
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
      state = new State(state.current, List.of(), Move.RUNS, state.since);
    }
  }

  /// How far the move from the previous rings is.
  private enum Move {
    RUNS,
    ARRIVED,
    NOTED
  }

  private record State(Ring current, List<Ring> previous, Move move, long since) {
    State with(Move further) {
      return new State(current, previous, further, since);
    }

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
