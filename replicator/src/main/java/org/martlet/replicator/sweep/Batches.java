package org.martlet.replicator.sweep;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.RingDevice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends items to many devices at once, in few requests, and leaves a failing device alone for a
/// while.
///
/// - Threads: any that may block.
final class Batches {
  private static final Logger LOG = LoggerFactory.getLogger(Batches.class);

  /// Those of one server share a request.
  private static final int DEVICES_AT_ONCE = 512;

  /// One request, with a result for each item.
  interface Call<I, R> {
    List<R> send(RingDevice device, List<I> items) throws ReplicaFault;
  }

  /// The times of the first and the last failure in a row.
  private record Silence(long first, long last) {}

  private final Executor executor;
  private final LongSupplier nanos;
  private final Duration retry;
  private final Map<String, Silence> silent = new ConcurrentHashMap<>();

  /// @param retry how long a failing device is left alone
  Batches(Executor executor, LongSupplier nanos, Duration retry) {
    this.executor = executor;
    this.nanos = nanos;
    this.retry = retry;
  }

  /// @return lacks the items that got no response
  <I, R> Table<RingDevice, I, R> send(SetMultimap<RingDevice, I> items, Call<I, R> call) {
    Table<RingDevice, I, R> results = HashBasedTable.create();
    List<RingDevice> devices = items.keySet().stream().filter(this::mayAsk).toList();
    for (List<RingDevice> some : Lists.partition(devices, DEVICES_AT_ONCE)) {
      Map<RingDevice, CompletableFuture<Map<I, R>>> running = new LinkedHashMap<>();
      for (RingDevice device : some) {
        List<I> its = List.copyOf(items.get(device));
        running.put(device, CompletableFuture.supplyAsync(() -> send(device, its, call), executor));
      }
      running.forEach((device, result) -> results.row(device).putAll(result.join()));
    }
    return results;
  }

  private <I, R> Map<I, R> send(RingDevice device, List<I> items, Call<I, R> call) {
    Map<I, R> results = new HashMap<>();
    try {
      for (List<I> batch : Lists.partition(items, BodyReferences.MAX_BATCH)) {
        List<R> told = call.send(device, batch);
        for (int i = 0; i < batch.size(); i++) {
          results.put(batch.get(i), told.get(i));
        }
      }
      silent.remove(device.label());
    } catch (ReplicaFault e) {
      if (e.kind() == ReplicaFault.Kind.PROTOCOL && !silent.containsKey(device.label())) {
        LOG.warn("a device refuses the sweeper, so space may not return: {}", e.getMessage());
      }
      long now = nanos.getAsLong();
      silent.merge(
          device.label(), new Silence(now, now), (old, next) -> new Silence(old.first, now));
    }
    return results;
  }

  private boolean mayAsk(RingDevice device) {
    Silence silence = silent.get(device.label());
    return silence == null || nanos.getAsLong() - silence.last >= retry.toNanos();
  }

  /// Whether a device has been failing for so long that nobody should wait for it.
  boolean isLongAway(RingDevice device, Duration patience) {
    Silence silence = silent.get(device.label());
    return silence != null && silence.last - silence.first >= patience.toNanos();
  }

  /// The labels of the devices that have been failing for so long, and are still needed.
  List<String> longAway(SweepPace pace) {
    long recent = nanos.getAsLong() - pace.times().grace().multipliedBy(2).toNanos();
    return silent.entrySet().stream()
        .filter(one -> one.getValue().last - one.getValue().first >= pace.patience().toNanos())
        .filter(one -> one.getValue().last - recent >= 0)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
