package org.martlet.cli.device;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceHost;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskInjection;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.DeviceId;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Standing;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.device.DeviceWatch;
import org.martlet.control.fast.FastDrives;
import org.martlet.control.fast.SharedListings;
import org.martlet.control.witness.Slots;
import org.martlet.control.witness.StampedService;
import org.martlet.control.witness.Witnesses;

/// The disk of `b` has gone back in time, and only `c` knows that. However the two start, they
/// never vote together.
@Tag("slow")
class OldDiskTest implements HttpClient {
  private static final Ring RING =
      Ring.of(
          1,
          List.of(
              RingDevice.of(new DeviceId(0), 1, 1, "b", 6200, "d1", 1),
              RingDevice.of(new DeviceId(1), 1, 2, "c", 6200, "d1", 1)),
          new int[][] {{0, 1}},
          1);

  @TempDir Path root;
  private Cluster cluster;
  private final Map<String, HttpHandler> listening = new ConcurrentHashMap<>();
  private final List<Server> servers = new ArrayList<>();
  private volatile Duration delay = Duration.ZERO;

  @BeforeEach
  void goBackInTime() throws IOException {
    for (String name : List.of("object", "container", "account")) {
      RingFile.write(root.resolve(name + ".ring.gz"), RING);
    }
    String settings =
        """
        [cluster]
        hash_suffix = "of the test"
        secret = "a secret of the test that is long"
        ring_directory = "."
        """;
    cluster = ServerFiles.cluster(Files.writeString(root.resolve("cluster.toml"), settings));
    for (String host : List.of("b", "c")) {
      Path disk = Files.createDirectories(root.resolve(host + "/d1"));
      DeviceIdentity.create(new RealDisk(), disk, cluster.id(), UUID.randomUUID());
    }
    new Server("b").open().listen().settle();
    stop();
    copy(root.resolve("b/d1"), root.resolve("image"));
    new Server("b").open().listen().settle();
    new Server("c").open().listen().settle();
    stop();
    MoreFiles.deleteRecursively(root.resolve("b/d1"));
    Files.move(root.resolve("image"), root.resolve("b/d1"));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  @AfterEach
  void stop() {
    for (Server server : servers) {
      server.watch.follow(device -> () -> true);
      server.watch.close();
    }
    servers.clear();
    listening.clear();
  }

  @Test
  void aSlowWitnessIsWaitedFor() {
    Server c = new Server("c").open().listen().settle();
    delay = Witnesses.PATIENCE.multipliedBy(3).dividedBy(2);
    Server b = new Server("b").open().listen();
    assertThat(b.votes()).isFalse();
    assertThat(b.settle().ask().status()).isEqualTo(200);
    assertThat(b.votes()).isFalse();
    assertThat(c.votes()).isTrue();
    delay = Duration.ZERO;
  }

  @Test
  void serversThatOpenTheirDisksAtTheSameTimeAskAgainWhenTheyListen() {
    Server b = new Server("b").open();
    Server c = new Server("c").open();
    b.listen();
    c.listen();
    assertThat(b.votes()).isFalse();
    assertThat(c.votes()).isFalse();
    assertThat(b.settle().ask().status()).isEqualTo(200);
    assertThat(b.votes()).isFalse();
    assertThat(c.settle().votes()).isTrue();
  }

  @Test
  void aWitnessThatStartsLaterTakesTheVoteBeforeItServes() {
    Server b = new Server("b").open().listen().settle();
    assertThat(b.votes()).as("a start while another machine is down").isTrue();
    Server c = new Server("c").open().listen().settle();
    assertThat(c.votes()).isTrue();
    assertThat(b.votes()).isFalse();
  }

  /// The disk of `c`, which alone knows that the other is old, is too slow for the start.
  @Test
  void aSlowDiskHoldsUpNoStartAndIsHeardWhenItIsReady() throws Exception {
    FaultyDisk slow = new FaultyDisk(new RealDisk());
    DiskInjection hang = slow.inject(DiskOperation.OPEN, FaultyDisk.Fault.HANG);
    Server b = new Server("b").open().listen().settle();
    Server c = new Server("c", slow, Duration.ofMillis(50)).open().listen().settle();
    assertThat(hang.awaitHang()).isTrue();
    assertThat(c.watch.names()).isEmpty();
    assertThat(b.votes()).as("as while the other machine is down").isTrue();

    hang.release();

    Waiting.await("the slow disk", () -> c.watch.names().contains("d1"));
    Waiting.await("its word on the old one", () -> !b.votes());
  }

  /// Goes through the steps of an object server's start.
  private final class Server implements DeviceHost {
    final String host;
    final DeviceWatch watch;
    final HttpHandler handler;
    volatile Standing standing = Standing.VOTER;

    Server(String host) {
      this(host, new RealDisk(), Duration.ofMinutes(1));
    }

    Server(String host, Disk files, Duration patience) {
      this.host = host;
      Witnesses witnesses =
          new Witnesses(
              new StampedService("object", (disk, device) -> standing = Standing.FILLING),
              new Slots(
                  () -> new LinkedHashMap<>(Map.of("object", RING)), at -> at.host().equals(host)),
              NodeClient.over(OldDiskTest.this, cluster, Duration.ofMinutes(1)),
              BackendSignature.none(InstantSource.system()),
              cluster.ringSeal(),
              cluster.clock());
      ServedDevices devices =
          new ServedDevices(root.resolve(host), List.of(), false, RejoinRule.DEFAULT);
      watch =
          new DeviceWatch(
              devices,
              files,
              cluster.id(),
              this,
              witnesses,
              new FastDrives(
                  Database.INDEX, List.of(), new SharedListings(List.of()), new RealDisk()),
              patience);
      handler = witnesses.before(request -> CompletableFuture.completedFuture(answer()));
      servers.add(this);
    }

    @Override
    public void expect(String name, Path directory) {}

    private Response answer() {
      Headers headers = new Headers();
      standing.write(headers);
      return Response.empty(200, headers);
    }

    Server open() {
      watch.recall();
      watch.openAll();
      return this;
    }

    Server listen() {
      listening.put(host, handler);
      return this;
    }

    Server settle() {
      watch.serve();
      return this;
    }

    Response ask() {
      return handler
          .handle(new Arrived(Request.withoutBody("HEAD", "/d1/0/a/c/o", new Headers())))
          .join();
    }

    boolean votes() {
      Response response = ask();
      return response.isSuccess() && Standing.of(response.headers()) == Standing.VOTER;
    }

    @Override
    public void open(String name, Path directory) {}

    @Override
    public void refuse(String name, Path directory, String reason) {}

    @Override
    public Optional<String> failure(String name) {
      return Optional.empty();
    }

    @Override
    public long changes(String name) {
      return 0;
    }

    @Override
    public boolean release(String name, String why) {
      return true;
    }

    @Override
    public void forget(String name) {}
  }

  private record Arrived(Request request) implements ServerRequest {
    @Override
    public InetSocketAddress remoteAddress() {
      return new InetSocketAddress(0);
    }

    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {}
  }

  private record Sent(CompletableFuture<Response> response) implements Call {
    @Override
    public void abort() {}
  }

  @Override
  public Call send(Endpoint to, Request request, Timeouts timeouts) {
    HttpHandler handler = listening.get(to.host());
    if (handler == null) {
      return new Sent(CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "off")));
    }
    return new Sent(
        new CompletableFuture<Request>()
            .completeOnTimeout(request, delay.toMillis(), TimeUnit.MILLISECONDS)
            .thenCompose(arrived -> handler.handle(new Arrived(arrived))));
  }

  @Override
  public Upload open(Endpoint to, Request request, Timeouts timeouts) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
