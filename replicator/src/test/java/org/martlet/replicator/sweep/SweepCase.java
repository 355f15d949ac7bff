package org.martlet.replicator.sweep;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.Probations;
import org.martlet.common.disk.CrashDisk;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.ManualClock;
import org.martlet.replicator.sweep.HandoverReports.Report;

/// Records are on devices 0 to 2, fragments on 0, 3 and 4. The sweeper works for device 0.
abstract class SweepCase {
  static final int MINUTE = 60;
  static final int HOUR = 3600;
  static final Set<String> ALL = Set.of("d0", "d1", "d2", "d3", "d4");

  final ManualClock wall = new ManualClock(Instant.parse("2027-01-01T00:00:00Z"));
  final ManualClock nanos = new ManualClock();
  final Random random = new Random(1);
  final List<SweptDevice> devices = Stream.generate(SweptDevice::new).limit(5).toList();
  final SweptDevice local = devices.getFirst();
  final RingHolder records = new RingHolder(ring(1, 0, 1, 2));
  final RingHolder bodies = new RingHolder(ring(1, 0, 3, 4));
  final Map<Integer, Report> reports =
      new HashMap<>(Map.of(6200, new Report(1, ALL, Set.of(), Set.of())));
  final Set<Integer> unreadable = new HashSet<>();
  final SweptCluster cluster =
      new SweptCluster(
          policy -> policy == 0 ? Optional.of(records) : Optional.empty(),
          policy -> Optional.of(bodies),
          device -> devices.get(device.id().value()),
          device -> devices.get(device.id().value()),
          this::report,
          new ErasureTimes(
              Duration.ofMinutes(5),
              Duration.ofMinutes(1),
              Duration.ofHours(1),
              Duration.ofDays(30),
              keepUnreferenced()),
          Duration.ofHours(3));
  final Sweeper sweeper = new Sweeper(cluster, wall, nanos, random, Runnable::run);
  final CrashDisk disk = new CrashDisk(new PowerSwitch(), Path.of("/d0", DeviceIdentity.FILE));
  final Runnable close = sweeper.add(local, local, ScanNotes.NONE, probations(), List.of(0));
  int reportsAsked;
  private long sequence;

  SweepCase() {
    records.rested(records.current(), true);
  }

  Duration keepUnreferenced() {
    return Duration.ZERO;
  }

  final Probations probations() {
    return new Probations(disk, Path.of("/d0"), "fragments");
  }

  private Report report(Endpoint server, int policy) throws ReplicaFault {
    reportsAsked++;
    if (unreadable.contains(server.port())) {
      throw new ReplicaFault(ReplicaFault.Kind.PROTOCOL, "not the JSON of replication");
    }
    return Optional.ofNullable(reports.get(server.port()))
        .orElseThrow(() -> new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "away"));
  }

  static Ring ring(long version, int... primaries) {
    return Ring.of(
        1,
        IntStream.range(0, 5)
            .mapToObj(id -> RingDevice.of(new DeviceId(id), 1, id, "127.0.0.1", 6200, "d" + id, 1))
            .toList(),
        Arrays.stream(primaries).mapToObj(id -> new int[] {id, id}).toArray(int[][]::new),
        version);
  }

  BodyName store(boolean noted, int recordPolicy, int secondsToCommit) {
    var body =
        new CodedBody(
            BodyId.create(wall.instant(), random),
            0,
            recordPolicy,
            new Scheme(2, 1),
            10,
            0,
            List.of(0, 0, 0),
            wall.instant().plusSeconds(secondsToCommit));
    var hash = new ObjectHash(random.nextLong(), random.nextLong());
    int index = 0;
    for (int device : List.of(0, 3, 4)) {
      ListedFragment fragment = ListedFragment.of(hash, body, index++);
      devices.get(device).fragments.put(fragment.name(), fragment);
    }
    if (noted) {
      sequence++;
      local.notes.put(sequence, new Note(sequence, hash, body));
    }
    return new BodyName(hash, body.id());
  }

  BodyName deleted() {
    return store(true, 0, -1);
  }

  BodyName withoutNote() {
    return store(false, 0, -1);
  }

  /// The fragments that are left then.
  int after(int seconds) {
    long left = Duration.ofSeconds(seconds).toNanos();
    for (int steps = 0; left > 0; steps++) {
      if (steps > 100 + seconds) {
        throw new AssertionError("the sweeper does not rest");
      }
      Duration pause = Duration.ofNanos(Math.min(left, sweeper.step().toNanos()));
      wall.advance(pause);
      nanos.advance(pause);
      left -= pause.toNanos();
    }
    return devices.stream().mapToInt(device -> device.fragments.size()).sum();
  }
}
