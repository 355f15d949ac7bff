package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.background.lifecycle.LifecycleConfig;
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

/// Counts all requests to the servers of three replicas while lifecycle rules remove versions.
@Tag("repair")
class RemovalCostIT extends NodeCase {
  private static final int COUNT = Integer.getInteger("removal.count", 600);

  enum Kind {
    CURRENT,
    NONCURRENT,
    LOCKABLE
  }

  RemovalCostIT() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    Files.writeString(
        root.resolve("replicator.toml"),
        """
        replication = { interval = "1 h", requests_per_second = 0, percent_beside_clients = 100 }
        lifecycle = { interval = "4 s", concurrency = %d }
        """
            .formatted(
                Integer.getInteger("removal.concurrency", LifecycleConfig.DEFAULT.concurrency())));
    for (String name : List.of("object", "container")) {
      Path file = root.resolve(name + ".ring.gz");
      int port = RingFile.read(file).devices().getFirst().port();
      String host = RingFile.read(file).devices().getFirst().ip();
      List<RingDevice> all =
          IntStream.range(0, 3)
              .mapToObj(id -> RingDevice.of(new DeviceId(id), 1, id, host, port, "d" + id, 1))
              .toList();
      RingFile.write(file, Ring.of(1, all, new int[][] {{0, 1}, {1, 2}, {2, 0}}, 1));
    }
    createDevice("d2");
  }

  @ParameterizedTest
  @EnumSource
  void aRemovedVersionCostsLessThanOneRequest(Kind kind) throws Exception {
    String account = "AUTH_" + kind;
    Place bucket = devices.place(ObjectPath.container(account, "c"));
    send("PUT", bucket.path(), "");
    int kept = kind == Kind.CURRENT ? 0 : COUNT;
    if (kept > 0) {
      setOnAll(bucket, ListingAttributes.VERSIONING, "true");
    }
    new Workers(32)
        .eachOrFault(IntStream.range(0, COUNT).boxed().toList(), n -> write(account, n, kind));
    int held = kind == Kind.LOCKABLE ? 1 : 0;
    Waiting.await("all rows", () -> lists(bucket, COUNT + kept));

    Map<String, Long> before = requests();
    setOnAll(
        bucket,
        ListingAttributes.LIFECYCLE,
        "id=r&on=true&form=single&" + (kept > 0 ? "old=1" : "days=1"));
    polls = 0;
    Waiting.await("the removals on all replicas", () -> lists(bucket, kept + held));
    Map<String, Long> sent = requests();
    before.forEach((what, count) -> sent.merge(what, -count, Long::sum));
    sent.merge("container container HEAD", (long) -polls, Long::sum);
    sent.values().removeIf(count -> count == 0);
    System.out.printf("%s: requests for %d versions: %s%n", kind, COUNT, sent);
    assertThat(sent.values().stream().mapToLong(count -> count).sum())
        .as("%s", sent)
        .isLessThan(COUNT);
    setOnAll(bucket, ListingAttributes.LIFECYCLE, "");
  }

  private static Timestamp daysAgo(int days) {
    return Timestamp.of(Instant.now().minus(Duration.ofDays(days)));
  }

  private int polls;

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

  private void setOnAll(Place bucket, String name, String value) throws ReplicaFault {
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
              Transfer.plain(Md5.hex(new byte[1])),
              Optional.empty());
      for (RingDevice device : object.primaries()) {
        assertThat(devices.change(device, object, put.at(at), Body.of(new byte[1])).status())
            .isEqualTo(201);
      }
    }
  }

  /// By server, resource and verb.
  private Map<String, Long> requests() throws ReplicaFault {
    RingDevice any = devices.place(ObjectPath.container("a", "c")).primaries().getFirst();
    Matcher line =
        Pattern.compile(
                "martlet_http_requests_total\\{.*resource=\"(\\w+)\",server=\"(\\w+)\",verb=\"(\\w+)\"} (.*)")
            .matcher(new String(devices.askServer(any, "/metrics").body(), StandardCharsets.UTF_8));
    Map<String, Long> counts = new TreeMap<>();
    while (line.find()) {
      counts.merge(
          line.group(2) + " " + line.group(1) + " " + line.group(3),
          (long) Double.parseDouble(line.group(4)),
          Long::sum);
    }
    assertThat(counts).isNotEmpty();
    return counts;
  }
}
