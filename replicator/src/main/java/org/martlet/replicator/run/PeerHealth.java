package org.martlet.replicator.run;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.recon.ReplicationReport.PeerDown;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.ExponentialBackoff;

/// Knows which devices of one space answer. If a device does not, no step uses it, and a probe asks
/// it from time to time. So a dead peer costs one timeout, and not one for each step. When it
/// answers again, others can learn of it ([#recoveredSince]).
///
/// - Bound: one entry for each device that ever failed and is in a ring.
/// - Threads: any; nothing blocks.
public final class PeerHealth {
  private static final Duration FIRST_PROBE = Duration.ofSeconds(1);
  private static final Duration LAST_PROBE = Duration.ofSeconds(30);

  /// If a device fails again this soon after it was back, the pauses continue at their last length.
  private static final Duration STEADY = Duration.ofMinutes(1);

  private static final class Standing {
    RingDevice device;
    boolean down;
    Duration pause = FIRST_PROBE;
    Instant probeAt;
    Instant upSince;
    Instant downSince;
    String fault = "";
    long recovery;

    Standing(RingDevice device, Instant now) {
      this.device = device;
      this.probeAt = now;
      this.upSince = now;
      this.downSince = now;
    }

    boolean wasJustBack(Instant at) {
      return recovery > 0 && at.isBefore(upSince.plus(STEADY));
    }
  }

  /// The devices that are back.
  ///
  /// @param mark for the next call
  public record Recovered(Collection<String> labels, long mark) {}

  private final InstantSource clock;
  private final ExponentialBackoff backoff;
  private final Map<String, Standing> records = new HashMap<>();
  private long recoveries;

  /// @param interval of the passes: probes are not rarer than these
  public PeerHealth(InstantSource clock, Duration interval) {
    Duration longest = Comparators.max(FIRST_PROBE, Comparators.min(interval, LAST_PROBE));
    this.backoff = new ExponentialBackoff(FIRST_PROBE, longest);
    this.clock = clock;
  }

  /// The name of a device, which does not depend on its id in a ring.
  public static String label(RingDevice device) {
    return device.address() + "/" + device.device();
  }

  public synchronized boolean isUp(RingDevice device) {
    @Nullable Standing record = records.get(label(device));
    return record == null || !record.down;
  }

  /// Whether it has not answered since before a moment. After a restart, this begins to count
  /// again.
  public synchronized boolean isSilentSinceBefore(Instant moment, RingDevice device) {
    @Nullable Standing record = records.get(label(device));
    return record != null && record.down && record.downSince.isBefore(moment);
  }

  /// The device did not do what was requested. Only some kinds of faults mean that it is down.
  public synchronized void failed(RingDevice device, ReplicaFault fault) {
    if (!fault.isOfDevice()) {
      return;
    }
    Instant now = clock.instant();
    Standing record = records.computeIfAbsent(label(device), label -> new Standing(device, now));
    if (record.down) {
      return;
    }
    boolean again = record.wasJustBack(now);
    record.device = device;
    record.down = true;
    record.downSince = now;
    record.fault = String.valueOf(fault.getMessage());
    record.pause = again ? backoff.longer(record.pause) : FIRST_PROBE;
    record.probeAt = now.plus(record.pause);
  }

  /// The devices to probe now; each is returned once.
  synchronized List<RingDevice> dueProbes() {
    Instant now = clock.instant();
    List<RingDevice> due = new ArrayList<>();
    for (Standing record : records.values()) {
      boolean clockWentBack = record.probeAt.isAfter(now.plus(LAST_PROBE));
      if (record.down && (clockWentBack || !record.probeAt.isAfter(now))) {
        record.pause = backoff.longer(record.pause);
        record.probeAt = now.plus(record.pause);
        due.add(record.device);
      }
    }
    return due;
  }

  /// Makes the probes of devices that are down due, because somebody waits for them. A device that
  /// keeps coming and going keeps its pauses.
  synchronized void probeNow() {
    Instant now = clock.instant();
    records.values().stream()
        .filter(record -> !record.wasJustBack(record.downSince))
        .forEach(record -> record.probeAt = now);
  }

  /// The same for every device that is down, because an operator asks.
  public synchronized void probeAll() {
    Instant now = clock.instant();
    records.values().forEach(record -> record.probeAt = now);
  }

  /// The device answered a probe.
  synchronized void answered(RingDevice device) {
    @Nullable Standing record = records.get(label(device));
    if (record != null && record.down) {
      record.down = false;
      record.upSince = clock.instant();
      record.recovery = ++recoveries;
    }
  }

  /// Forgets devices that no ring has any more. If the replication address of a device has changed,
  /// it is probed there soon, because the old address may have been the reason why it was down.
  synchronized void keepOnly(Collection<RingDevice> known) {
    if (records.isEmpty()) {
      return;
    }
    Map<String, RingDevice> named = new HashMap<>();
    known.forEach(device -> named.put(label(device), device));
    records.keySet().retainAll(named.keySet());
    records.forEach(
        (label, record) -> {
          RingDevice now = named.getOrDefault(label, record.device);
          if (!now.replicationAddress().equals(record.device.replicationAddress())) {
            record.pause = FIRST_PROBE;
            record.probeAt = clock.instant();
          }
          record.device = now;
        });
  }

  synchronized boolean anyIsDown() {
    return records.values().stream().anyMatch(record -> record.down);
  }

  /// The mark that [#recoveredSince] would give.
  public synchronized long recoveries() {
    return recoveries;
  }

  /// The devices that came back since a mark; begin with 0.
  public synchronized Recovered recoveredSince(long mark) {
    TreeSet<String> labels = new TreeSet<>();
    records.forEach(
        (label, record) -> {
          if (record.recovery > mark && !record.down) {
            labels.add(label);
          }
        });
    return new Recovered(labels, recoveries);
  }

  /// The devices that do not answer now.
  public synchronized List<PeerDown> down() {
    return records.entrySet().stream()
        .filter(entry -> entry.getValue().down)
        .sorted(Map.Entry.comparingByKey())
        .map(
            entry -> {
              Standing record = entry.getValue();
              return new PeerDown(
                  entry.getKey(),
                  record.device.replicationAddress(),
                  record.downSince,
                  record.fault);
            })
        .toList();
  }
}
