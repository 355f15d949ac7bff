package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.device.LocalDevices;

class AddresseeIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final EventLoops loops = TestLoops.start(1);
  private final NettyHttpClient client = new NettyHttpClient(loops, HttpClientConfig.DEFAULT);

  @AfterEach
  void close() {
    client.close();
    loops.close();
  }

  @Test
  void whatIsMeantForAnotherMachineOfTheRingIsRefused() throws Exception {
    assertThat(statuses(ring("127.0.0.2", "127.0.0.3"), "127.0.0.2", "127.0.0.3"))
        .containsExactly(200, 421);
  }

  @Test
  void aNameThatNoRingHasIsTaken() throws Exception {
    assertThat(statuses(ring("127.0.0.2", "127.0.0.3"), "127.0.0.9", "storage.example"))
        .containsExactly(200, 200);
  }

  @Test
  void aMachineThatKnowsNoneOfTheRingsAddressesAsItsOwnTakesAll() throws Exception {
    assertThat(statuses(ring("192.0.2.1", "192.0.2.2"), "192.0.2.1", "192.0.2.2"))
        .containsExactly(200, 200);
  }

  @Test
  void theNetworkForReplicationIsAnotherNameOfTheSameMachine() throws Exception {
    Ring ring = ring(device(0, "127.0.0.2", "192.0.2.2"), device(1, "127.0.0.3", "192.0.2.3"));
    assertThat(statuses(ring, "192.0.2.2", "192.0.2.3")).containsExactly(200, 421);
  }

  @Test
  void aNewRingTellsOfNewAddresses() throws Exception {
    RingHolder ring = new RingHolder(ring("127.0.0.2", "127.0.0.3"));
    Addressee addressee = new Addressee(new LocalDevices("127.0.0.2", 6200), List.of(ring));
    addressee.refresh();
    ring.replace(ring("127.0.0.2", "127.0.0.4"));
    addressee.refresh();
    assertThat(statuses(addressee, "127.0.0.3", "127.0.0.4")).containsExactly(200, 421);
  }

  private List<Integer> statuses(Ring ring, String... hosts) throws Exception {
    Addressee addressee =
        new Addressee(new LocalDevices("127.0.0.2", 6200), List.of(new RingHolder(ring)));
    addressee.refresh();
    return statuses(addressee, hosts);
  }

  private List<Integer> statuses(Addressee addressee, String... hosts) throws Exception {
    List<Integer> statuses = new ArrayList<>();
    try (HttpServer server =
        HttpServer.start(
            HttpServerConfig.on("127.0.0.1", 0),
            loops,
            addressee.before(
                request -> CompletableFuture.completedFuture(Response.text(200, "taken"))))) {
      for (String host : hosts) {
        statuses.add(ask(server.port(), host + ":6200"));
      }
    }
    return statuses;
  }

  private int ask(int port, String host) throws HttpFault {
    Response response =
        BlockingHandlers.await(
            client
                .send(
                    new Endpoint("127.0.0.1", port),
                    Request.withoutBody("GET", "/d1/0/a/c/o", Headers.of("Host", host)),
                    new Timeouts(PATIENCE, PATIENCE, PATIENCE))
                .response());
    response.body().close();
    return response.status();
  }

  private static Ring ring(String first, String second) {
    return ring(device(0, first, first), device(1, second, second));
  }

  private static Ring ring(RingDevice first, RingDevice second) {
    return Ring.of(0, List.of(first, second), new int[][] {{0}, {1}}, 1);
  }

  private static RingDevice device(int id, String ip, String replicationIp) {
    return new RingDevice(new DeviceId(id), 1, id, ip, 6200, replicationIp, 6200, "d1", 100, "");
  }
}
