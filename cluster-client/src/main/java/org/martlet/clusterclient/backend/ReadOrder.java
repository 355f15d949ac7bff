package org.martlet.clusterclient.backend;

import com.google.common.base.Ticker;
import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.martlet.common.ring.RingDevice;

/// Decides in which order to ask the devices that hold copies. Devices about as fast as the fastest
/// come first, in random order; then the slower ones, the slowest last.
///
/// It keeps a moving average of each device's time to the first byte. The average halves every
/// [#HALF_LIFE] without a new measurement, so that no device counts as slow for ever. One read in
/// [#EXPLORED] uses a random order, so that all devices are measured. An unknown device counts as
/// fast.
///
/// - Bounds: remembers at most [#MAX_DEVICES] devices. Beyond that it forgets all of them.
/// - Threads: any; never blocks.
public final class ReadOrder {
  static final int MAX_DEVICES = 20_000;
  static final int EXPLORED = 32;
  static final Duration HALF_LIFE = Duration.ofSeconds(10);

  /// The least time that a failure counts as. Otherwise, a device that fails at once would look
  /// fast.
  static final Duration FAILURE = Duration.ofSeconds(1);

  /// A device counts as fast up to twice the time of the fastest, plus this.
  private static final long SLACK_NANOS = Duration.ofMillis(5).toNanos();

  /// The weight of the newest observation.
  private static final double WEIGHT = 0.2;

  private final Ticker ticker;
  private final Supplier<RandomGenerator> random;
  private final ConcurrentHashMap<DeviceKey, Estimate> estimates = new ConcurrentHashMap<>();

  private record Estimate(double nanos, long at) {
    double decayed(long now) {
      return nanos * Math.pow(0.5, (double) Math.max(0, now - at) / HALF_LIFE.toNanos());
    }
  }

  private record Expected<T>(T thing, double nanos) {}

  /// @param random gives a generator that the calling thread may use
  public ReadOrder(Ticker ticker, Supplier<RandomGenerator> random) {
    this.ticker = ticker;
    this.random = random;
  }

  /// For measuring how long a device takes: nanoseconds from an arbitrary moment.
  long now() {
    return ticker.read();
  }

  /// Notes how long a device took to answer, or for how long it has been silent.
  void took(RingDevice device, long nanos) {
    long now = ticker.read();
    if (estimates.size() >= MAX_DEVICES) {
      estimates.clear();
    }
    estimates.merge(
        DeviceKey.of(device),
        new Estimate(nanos, now),
        (old, first) ->
            new Estimate((1 - WEIGHT) * old.decayed(now) + WEIGHT * Math.max(0, nanos), now));
  }

  /// Notes that a device did not answer, or failed.
  void failed(RingDevice device, long nanos) {
    took(device, Math.max(nanos, FAILURE.toNanos()));
  }

  /// The devices, best first.
  List<RingDevice> of(List<RingDevice> devices) {
    return of(devices, Function.identity());
  }

  /// The same for things that each have a device.
  <T> List<T> of(List<T> things, Function<T, RingDevice> device) {
    RandomGenerator chance = random.get();
    List<T> ordered = new ArrayList<>(things);
    Collections.shuffle(ordered, chance);
    if (chance.nextInt(EXPLORED) == 0 || estimates.isEmpty()) {
      return ordered;
    }
    long now = ticker.read();
    List<Expected<T>> expected = new ArrayList<>(ordered.size());
    double fastest = Double.MAX_VALUE;
    double slowest = 0;
    for (T thing : ordered) {
      @Nullable Estimate estimate = estimates.get(DeviceKey.of(device.apply(thing)));
      double nanos = estimate == null ? 0 : estimate.decayed(now);
      expected.add(new Expected<>(thing, nanos));
      fastest = estimate == null ? fastest : Math.min(fastest, nanos);
      slowest = Math.max(slowest, nanos);
    }
    double enough = aboutAsFastAs(fastest);
    if (slowest <= enough) {
      return ordered;
    }
    expected.sort(Comparator.comparingDouble(one -> one.nanos <= enough ? 0 : one.nanos));
    return expected.stream().map(Expected::thing).toList();
  }

  /// Sorts by [Distances#rank]. Within the first rank, a device of this process goes to the front,
  /// or else one of its zone, unless it is much slower than the best: if all clients use one
  /// machine, its disks become slow, and others help.
  ///
  /// @param ordered fastest first
  void preferNear(List<BackendNode> ordered, BackendClient client) {
    Distances distances = client.distances();
    ordered.sort(Comparator.comparingInt(node -> distances.rank(node.device())));
    prefer(ordered, distances, node -> distances.isInZone(node.device()));
    prefer(ordered, distances, client::isLocal);
  }

  private void prefer(
      List<BackendNode> ordered, Distances distances, Predicate<BackendNode> isNear) {
    int index = Iterables.indexOf(ordered, isNear::test);
    if (index > 0) {
      RingDevice near = ordered.get(index).device();
      RingDevice best = ordered.getFirst().device();
      if (distances.rank(near) == distances.rank(best) && keepsUp(near, best)) {
        ordered.addFirst(ordered.remove(index));
      }
    }
  }

  private boolean keepsUp(RingDevice device, RingDevice other) {
    @Nullable Estimate own = estimates.get(DeviceKey.of(device));
    @Nullable Estimate best = estimates.get(DeviceKey.of(other));
    long now = ticker.read();
    return own == null || own.decayed(now) <= aboutAsFastAs(best == null ? 0 : best.decayed(now));
  }

  private static double aboutAsFastAs(double nanos) {
    return 2 * nanos + SLACK_NANOS;
  }
}
