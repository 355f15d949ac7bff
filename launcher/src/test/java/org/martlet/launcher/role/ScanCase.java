package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerSource;
import org.martlet.background.segments.PartScans;
import org.martlet.background.segments.SegmentRemover;
import org.martlet.background.segments.SegmentRemoverConfig;
import org.martlet.background.segments.SegmentScan;
import org.martlet.background.segments.WaitingParts;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.parts.AgreedHeads;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.device.Probations;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.runtime.Waiting;
import org.martlet.common.work.Page;

/// Scans for segments and parts on real servers. Each test has an account of its own, with the
/// containers `films` and `segments`. Only the scans have the test's clock and faults.
abstract class ScanCase extends CopyCase {
  static final Duration HALF_A_DAY = Duration.ofHours(12);

  /// Sees the method and target of each request of a scan, and may respond for the server.
  volatile Function<String, Optional<Response>> wire;

  final Queue<String> requests = new ConcurrentLinkedQueue<>();
  volatile Duration ahead;
  final InstantSource clock = () -> Instant.now().plus(this.ahead);
  Duration keep;
  String account;
  Backends scanned;

  @Override
  void adapt() throws Exception {
    super.adapt();
    writeRing("container", 1, 3, 0, 1, 2);
    Files.writeString(root.resolve("replicator.toml"), "replication.interval = \"1 h\"\n");
  }

  @BeforeEach
  void newAccount() {
    wire = request -> Optional.empty();
    ahead = Duration.ZERO;
    keep = Duration.ZERO;
    account = "AUTH_" + UUID.randomUUID();
    Duration patience = Duration.ofMinutes(1);
    scanned =
        Backends.over(
            cluster.view(runtime.clock()),
            new CallEnvironment(
                new Wire(),
                cluster.signature(runtime.clock()),
                new Timeouts(patience, patience, patience),
                Budget.unlimited()),
            runtime.clock());
    send("PUT", path("films"), "");
    send("PUT", path("segments"), "");
  }

  private final class Wire implements HttpClient {
    @Override
    public Call send(Endpoint to, Request request, Timeouts timeouts) {
      String line = request.method() + " " + request.target();
      requests.add(line);
      if (line.matches("(PUT|POST) .*/replication/(record|merge)\\?.*policy=.*")) {
        // On a slow host, read repair would spread what a test has left to one replica.
        return new Answered(CompletableFuture.completedFuture(Response.empty(503)));
      }
      return wire.apply(line)
          .<Call>map(response -> new Answered(CompletableFuture.completedFuture(response)))
          .orElseGet(() -> runtime.client().send(to, request, timeouts));
    }

    @Override
    public Upload open(Endpoint to, Request request, Timeouts timeouts) {
      return runtime.client().open(to, request, timeouts);
    }

    @Override
    public void close() {}
  }

  private record Answered(CompletableFuture<Response> response) implements HttpClient.Call {
    @Override
    public void abort() {}
  }

  void respond(String regex, int status) {
    wire = request -> Optional.of(Response.empty(status)).filter(any -> request.matches(regex));
  }

  /// Responds as a device that has no record of the object.
  void respondWithoutRecord(String regex) {
    Headers blank = Headers.of(BackendHeaders.STATE, ShownState.NO_RECORD);
    wire = request -> Optional.of(Response.empty(404, blank)).filter(any -> request.matches(regex));
  }

  void onceBefore(String regex, Runnable action) {
    AtomicBoolean isDue = new AtomicBoolean(true);
    wire =
        request -> {
          if (request.matches(regex) && isDue.getAndSet(false)) {
            action.run();
          }
          return Optional.empty();
        };
  }

  /// Has the server report these states of its devices.
  void report(String... states) {
    var report =
        new DevicesReport(
            IntStream.range(0, states.length)
                .mapToObj(
                    id ->
                        new DevicesReport.Device(
                            "d" + id, states[id], null, null, null, null, null, null, null))
                .toList());
    wire =
        request ->
            request.endsWith(DevicesReport.PATH)
                ? Optional.of(Response.json(report))
                : Optional.empty();
  }

  /// @param name of a container, or `container/object`
  ObjectPath path(String name) {
    String[] names = name.split("/", 2);
    return new ObjectPath(account, names[0], names.length > 1 ? names[1] : null);
  }

  void put(String name, String... fields) {
    send("PUT", path(name), BODY, fields);
  }

  void manifest(String name, String... segments) {
    String json =
        Stream.of(segments)
            .map(segment -> "{\"path\": \"segments/" + segment + "\"}")
            .collect(Collectors.joining(",", "[", "]"));
    send("PUT", path(name) + "?multipart-manifest=put", json);
  }

  /// Writes a record without encryption, and past the proxy.
  void plant(ObjectPath path, int replicas, String body, String... attributes) {
    byte[] bytes = body.getBytes(UTF_8);
    var put =
        new DeviceCommand.Put(
            Versioning.NEVER,
            Optional.empty(),
            Headers.of(attributes).set("Content-Type", "a/b"),
            Map.of(),
            Transfer.plain(Md5.hex(bytes)));
    toPrimaries(
        BackendRequest.of(put.at(now()), path, 0, "txtest").withBody(() -> Body.of(bytes)),
        replicas);
  }

  /// Stores a setting on all replicas.
  void set(ObjectPath container, String name, String value) {
    toPrimaries(
        BackendRequest.of(
            "PUT", container, Headers.of("X-Timestamp", now().internal(), name, value), "txtest"),
        3);
  }

  void toPrimaries(BackendRequest request, int count) {
    var placement = devices.cluster().placeAny(request.path(), 0);
    for (BackendNode node : placement.members().subList(0, count)) {
      BackendAnswer answer = devices.cluster().members(placement).send(node, request).join();
      answer.discard();
      assertThat(answer.status()).isBetween(200, 204);
    }
  }

  boolean isThere(ObjectPath object) {
    try {
      return new AgreedHeads(devices.cluster())
          .read(new Ledger.Name(object, 0), VersionId.NULL, now())
          .isLive();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  SegmentRemover remover(String device, PartScans parts, ObjectPath... containers) {
    ContainerSource source = (from, limit) -> Page.of(List.of(containers), Optional.empty());
    return new SegmentRemover(
        SegmentRemoverConfig.DEFAULT,
        keep,
        scanned,
        parts,
        List.of(new LocalDevice<>(device, it -> it.device().equals(device), source)),
        name -> new Probations(new RealDisk(), root.resolve("devices").resolve(name), account),
        clock);
  }

  void passes(SegmentRemover remover, int count) {
    for (int i = 0; i < count; i++) {
      remover.pass();
      assertThat(remover.status().errors()).as("%s", remover.status()).isZero();
      ahead = ahead.plus(HALF_A_DAY);
    }
  }

  /// Runs the operator's command.
  ///
  /// @return its results and faults
  List<Object> freeNow(ObjectPath parts, PartHolds.State held) throws InterruptedException {
    List<Object> results = new ArrayList<>();
    var holds =
        new WaitingParts.Holds() {
          @Override
          public void awaitGrace() {}

          @Override
          public PartHolds.State state(String id) {
            return held;
          }
        };
    var listener =
        new WaitingParts.Listener() {
          @Override
          public void found(SegmentScan.Segment part) {}

          @Override
          public void removed(SegmentScan.Removed removed) {
            results.add(removed);
          }

          @Override
          public void failed(String owner, ReplicaFault fault) {
            results.add(fault);
          }
        };
    new WaitingParts(scanned, holds, 1, clock, listener).run(Set.of(parts), clock.instant(), true);
    return results;
  }

  /// How many readings of the account have begun.
  long readings() {
    return requests.stream()
        .filter(line -> line.contains("/" + account + "?") && !line.contains("marker="))
        .count();
  }

  /// Takes `films/film` out of the way of each reading: it is in `segments` while `films` is
  /// listed, and back before `segments` is.
  void evade(BiConsumer<String, String> move) {
    AtomicBoolean isAway = new AtomicBoolean();
    wire =
        request -> {
          if (request.contains(account + "/films?") && !isAway.getAndSet(true)) {
            move.accept("films/film", "segments/film");
          } else if (request.contains(account + "/segments?") && isAway.getAndSet(false)) {
            move.accept("segments/film", "films/film");
          }
          return Optional.empty();
        };
  }

  void rename(String from, String to) {
    send("COPY", path(from), "", "X-Rename-To", to);
    awaitRows();
  }

  /// A replica that is late would show the scan what the others no longer list.
  void awaitRows() {
    for (String container : List.of("films", "segments")) {
      var members = devices.cluster().members(path(container));
      var head = BackendRequest.of("HEAD", path(container), new Headers(), "txtest");
      try {
        Waiting.await(
            "all rows",
            () ->
                members.inOrder().stream()
                        .map(
                            node ->
                                members
                                    .send(node, head)
                                    .join()
                                    .headers()
                                    .get("X-Container-Object-Count"))
                        .distinct()
                        .count()
                    == 1);
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }
  }
}
