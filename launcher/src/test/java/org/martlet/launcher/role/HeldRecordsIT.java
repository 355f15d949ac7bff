package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.backend.Place;
import org.martlet.cli.ring.RingCommand;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.ring.RingLook;
import picocli.CommandLine;

/// Rings move all names away from `d2`, which alone has an old object.
@Tag("repair")
class HeldRecordsIT extends NodeCase {
  private static final Timestamp OLD = Timestamp.of(Instant.now().minus(Duration.ofDays(30)));

  HeldRecordsIT() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    createDevice("d2");
    createDevice("d3");
    writeRing("object", 1, 4, 0, 1, 3);
  }

  @Test
  void aChangeEndsBesideAHeldObjectButItsDiskCannotLeave() throws Exception {
    send("PUT", "/AUTH_test/c", "");
    RingDevice holder = ring().current().devices().get(2);
    DeviceCommand put =
        new DeviceCommand.Put(
            Versioning.NEVER,
            Optional.empty(),
            Headers.of("Content-Type", "text/plain"),
            Map.of(),
            Transfer.plain(Md5.hex(new byte[1])));
    changeOn(holder, place("held"), put.at(OLD), Body.of(new byte[1]));

    moveAway(2, 1);
    Waiting.await("the end of the change", () -> look().done());
    assertThat(objectionTo(3)).isEmpty();
    assertThat(objectionTo(2).orElseThrow()).contains("/d2 holds old records");
    assertThatPushRefuses(withThird(2));

    moveAway(3, 0);
    for (RingDevice device : place("deleted").primaries()) {
      changeOn(device, place("deleted"), new DeviceCommand.Delete(Versioning.NEVER).at(OLD));
    }
    assertThat(look().done()).as("with a disk that is being emptied").isFalse();
    stopServers();
    startServers();
    Waiting.await("the purge", () -> head(place("deleted")).data().equals(Timestamp.ZERO));

    assertThat(request("GET", "/v1/AUTH_test/c/held", "").statusCode()).isEqualTo(404);
    assertThat(devices.head(holder, place("held")).isLive()).isTrue();
  }

  private void moveAway(int version, int weight) throws Exception {
    stopServers();
    List<RingDevice> all = new ArrayList<>(ring().current().devices());
    RingDevice holder = all.get(2);
    all.set(2, RingDevice.of(holder.id(), 1, 2, holder.ip(), holder.port(), "d2", weight));
    Path previous = root.resolve("object.ring.gz.previous");
    RingFile.write(previous, Ring.of(1, all, new int[][] {{0, 0}, {1, 1}, {2, 2}}, version - 1));
    RingFile.write(
        root.resolve("object.ring.gz"),
        Ring.of(1, all, new int[][] {{0, 0}, {1, 1}, {3, 3}}, version));
    startServers();
    Waiting.await("the end of the previous ring", () -> !Files.exists(previous));
  }

  /// As `martlet cluster apply` and `martlet ring wait` see it.
  private RingLook look() {
    RingDevice any = ring().current().devices().getFirst();
    return RingLook.at(
        NodeClient.over(runtime.client(), cluster, Duration.ofMinutes(1)),
        List.of(new Endpoint(any.ip(), any.port())),
        List.of(),
        Map.of("object", ring().current()));
  }

  private void assertThatPushRefuses(Ring next) throws IOException {
    Path file = Files.createDirectory(root.resolve("next")).resolve("object.ring.gz");
    RingFile.write(file, next);
    StringWriter err = new StringWriter();
    int code =
        new CommandLine(new RingCommand())
            .setErr(new PrintWriter(err))
            .execute("push", "--cluster", root.resolve("cluster.toml").toString(), file.toString());

    assertThat(err.toString()).contains("nothing was pushed", "/d2 holds old records");
    assertThat(code).isOne();
    assertThat(ring().current().version()).isLessThan(next.version());
  }

  private Optional<String> objectionTo(int third) {
    return look().holders().objection(Map.of("object", withThird(third)));
  }

  /// A ring with twice the partitions, whose third primary is this device.
  private Ring withThird(int third) {
    int[][] rows = {{0, 0, 0, 0}, {1, 1, 1, 1}, {3, third, 3, third}};
    return Ring.of(2, ring().current().devices(), rows, 3);
  }

  private RingHolder ring() {
    return cluster.objectRing(cluster.policies().byDefault());
  }

  private Place place(String name) throws ReplicaFault {
    return devices.place(ObjectPath.object("AUTH_test", "c", name), 0);
  }
}
