package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.runtime.Waiting;

/// A server with three replicas, and buckets whose versions are due.
abstract class RemovalCase extends NodeCase {
  private static final int PART_POWER = 10;

  enum Kind {
    CURRENT,
    NONCURRENT,
    LOCKABLE
  }

  private final String interval;
  int polls;

  /// @param interval of the server's own lifecycle service
  RemovalCase(String interval) {
    super("");
    this.interval = interval;
  }

  @Override
  void adapt() throws Exception {
    Files.writeString(
        root.resolve("replicator.toml"),
        """
        replication = { interval = "1 h", requests_per_second = 0, percent_beside_clients = 100 }
        lifecycle.interval = "%s"
        """
            .formatted(interval));
    for (String name : List.of("object", "container")) {
      Path file = root.resolve(name + ".ring.gz");
      RingDevice any = RingFile.read(file).devices().getFirst();
      RingFile.write(file, ring(3, id -> any.ip(), any.port()));
    }
    createDevice("d2");
  }

  /// The primaries of each partition have the names d0, d1 and d2.
  static Ring ring(int devices, IntFunction<String> host, int port) {
    List<RingDevice> all =
        IntStream.range(0, devices)
            .mapToObj(
                id -> RingDevice.of(new DeviceId(id), 1, id, host.apply(id), port, "d" + id % 3, 1))
            .toList();
    Random random = new Random(1);
    int[][] rows = new int[3][1 << PART_POWER];
    for (int row = 0; row < rows.length; row++) {
      for (int part = 0; part < rows[row].length; part++) {
        rows[row][part] = 3 * random.nextInt(devices / 3) + (row + part) % 3;
      }
    }
    return Ring.of(PART_POWER, all, rows, 1);
  }

  Place fill(String account, Kind kind, int due) throws Exception {
    Place bucket = devices.place(ObjectPath.container(account, "c"));
    send("PUT", bucket.path(), "");
    if (kind != Kind.CURRENT) {
      setOnAll(bucket, ListingAttributes.VERSIONING, "true");
    }
    new Workers(128)
        .eachOrFault(IntStream.range(0, due).boxed().toList(), n -> write(account, n, kind));
    Waiting.await("all rows", () -> lists(bucket, kind == Kind.CURRENT ? due : 2 * due));
    return bucket;
  }

  void setRule(Place bucket, Kind kind) throws ReplicaFault {
    setOnAll(
        bucket,
        ListingAttributes.LIFECYCLE,
        "id=r&on=true&form=single&" + (kind == Kind.CURRENT ? "days=1" : "old=1"));
  }

  void awaitRemovals(Place bucket, Kind kind, int due) throws Exception {
    int kept =
        switch (kind) {
          case CURRENT -> 0;
          case NONCURRENT -> due;
          case LOCKABLE -> due + 1;
        };
    Waiting.await("the removals on all replicas", () -> lists(bucket, kept));
  }

  private static Timestamp daysAgo(int days) {
    return Timestamp.of(Instant.now().minus(Duration.ofDays(days)));
  }

  /// Each version has one byte.
  private boolean lists(Place bucket, int versions) throws ReplicaFault {
    for (RingDevice device : bucket.primaries()) {
      polls++;
      Headers told = devices.ask(device, bucket, "HEAD", new Headers()).headers();
      if (!told.getOr("X-Container-Bytes-Used", "").equals("" + versions)) {
        return false;
      }
    }
    return true;
  }

  void setOnAll(Place bucket, String name, String value) throws ReplicaFault {
    Headers fields = Headers.of("X-Timestamp", now().internal(), name, value);
    for (RingDevice device : bucket.primaries()) {
      assertThat(devices.ask(device, bucket, "PUT", fields).isSuccess()).isTrue();
    }
  }

  /// The first lockable version has a legal hold.
  private void write(String account, int n, Kind kind) throws ReplicaFault {
    Place object = devices.place(ObjectPath.object(account, "c", "o" + n), 0);
    for (int age = 5; age >= (kind == Kind.CURRENT ? 5 : 4); age--) {
      long ticks = daysAgo(age).ticks();
      Timestamp at =
          new Timestamp(
              ticks, kind == Kind.CURRENT ? 0 : LockableVersion.offset(n, kind == Kind.LOCKABLE));
      DeviceCommand put =
          new DeviceCommand.Put(
              kind == Kind.CURRENT ? Versioning.NEVER : Versioning.ON,
              Optional.empty(),
              Headers.of("Content-Type", "text/plain"),
              kind == Kind.LOCKABLE && n == 0 ? Map.of(Register.LEGAL_HOLD, "ON") : Map.of(),
              Transfer.plain(Md5.hex(new byte[1])));
      for (RingDevice device : object.primaries()) {
        assertThat(changeOn(device, object, put.at(at), Body.of(new byte[1])).status())
            .isEqualTo(201);
      }
    }
  }
}
