package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.martlet.background.Expirer;
import org.martlet.background.ExpirerConfig;
import org.martlet.background.ExpiringSource;
import org.martlet.background.LocalDevice;
import org.martlet.background.Service;
import org.martlet.background.ServiceStatus;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.Place;
import org.martlet.clusterclient.backend.AnsweringClient;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.runtime.Waiting;
import org.martlet.common.work.Page;

/// Services that a test runs pass by pass, on real servers. All names have the primaries `d0` to
/// `d2`. The server's own services rest.
abstract class ServiceCase extends NodeCase {
  static final List<Integer> ALL = List.of(0, 1, 2);
  private static final Duration LONG = Duration.ofMinutes(1);

  /// Sees each request of a service before it is sent, and says whether it arrives.
  volatile Predicate<Request> arrives = request -> true;

  /// The devices whose responses have another standing than that of a voter.
  final Map<Integer, Standing> standings = new ConcurrentHashMap<>();

  /// The object `c/o` in an account of the test's own.
  Place object;

  Place bucket;
  private int accounts;

  ServiceCase() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    Files.writeString(
        root.resolve("replicator.toml"),
        """
        replication = { interval = "24 h", requests_per_second = 0, percent_beside_clients = 100 }
        expirer = { interval = "24 h", grace = "24 h" }
        account_reaper.interval = "24 h"
        reconciler.interval = "24 h"
        lifecycle.interval = "24 h"
        """);
    for (String name : List.of("object", "object-1", "container", "account")) {
      Path file = root.resolve(name + ".ring.gz");
      RingDevice server = RingFile.read(file).devices().getFirst();
      List<RingDevice> all =
          IntStream.range(0, 4)
              .mapToObj(
                  id ->
                      RingDevice.of(
                          new DeviceId(id), 1, id, server.ip(), server.port(), "d" + id, 1))
              .toList();
      int[][] rows = new int[3][1 << 14];
      ALL.forEach(row -> Arrays.fill(rows[row], row));
      // Only a device with a partition can be a handoff. No name of a test is in this one.
      rows[0][0] = 3;
      RingFile.write(file, Ring.of(14, all, rows, 1));
    }
    createDevice("d2");
    createDevice("d3");
  }

  @BeforeEach
  void newBucket() throws Exception {
    arrives = request -> true;
    standings.clear();
    String account = "AUTH_" + accounts++;
    bucket = devices.place(ObjectPath.container(account, "c"));
    object = devices.place(ObjectPath.object(account, "c", "o"), 0);
    send("PUT", bucket.path(), "");
    for (RingDevice device : object.primaries()) {
      Waiting.await(
          "a vote", () -> Standing.of(devices.head(device, object).attributes()) == Standing.VOTER);
    }
  }

  static int deviceOf(Request request) {
    return request.target().charAt(2) - '0';
  }

  static boolean deletes(Request request) {
    return request.method().equals("DELETE");
  }

  /// What a client does while a service stalls.
  interface Act {
    void run() throws Exception;
  }

  /// Has the services stall before the first of such requests.
  ///
  /// @return done if there was one
  Future<?> before(Predicate<Request> first, Act client) {
    FutureTask<Boolean> once =
        new FutureTask<>(
            () -> {
              client.run();
              return true;
            });
    arrives =
        request -> {
          if (first.test(request)) {
            once.run();
          }
          return true;
        };
    return once;
  }

  Backends backends() {
    HttpClient way =
        new AnsweringClient(
            (to, request) ->
                !arrives.test(request)
                    ? CompletableFuture.failedFuture(
                        new HttpFault(HttpFault.Kind.CONNECT, "it is cut off"))
                    : CompletableFuture.completedFuture(answer(to, request)));
    return Backends.over(cluster.view(runtime.clock()), wire(way), runtime.clock());
  }

  /// Waits, so that requests take effect in their order.
  private Response answer(Endpoint to, Request request) {
    Response response =
        runtime.client().send(to, request, new Timeouts(LONG, LONG, LONG)).response().join();
    standings.getOrDefault(deviceOf(request), Standing.VOTER).write(response.headers());
    return response;
  }

  private CallEnvironment wire(HttpClient client) {
    return new CallEnvironment(
        client,
        cluster.signature(runtime.clock()),
        new Timeouts(LONG, LONG, LONG),
        Budget.unlimited());
  }

  private static RingDevice device(Place place, int id) {
    return place.placement().ring().devices().get(id);
  }

  <S> List<LocalDevice<S>> local(Place place, List<Integer> ids, Function<DeviceCalls, S> source) {
    return ids.stream()
        .map(id -> device(place, id))
        .map(
            device ->
                new LocalDevice<>(
                    device.device(),
                    other -> other.id().equals(device.id()),
                    source.apply(
                        new DeviceCalls(
                            wire(runtime.client()),
                            new Endpoint(device.ip(), device.port()),
                            device.device()))))
        .toList();
  }

  /// Leaves out the work of other tests.
  <T> Page<T> own(Page<T> page, Function<T, String> account) {
    return Page.of(
        page.items().stream()
            .filter(item -> account.apply(item).equals(bucket.path().account()))
            .toList(),
        page.next());
  }

  static ServiceStatus pass(Service service) {
    service.pass();
    return service.status();
  }

  /// A pass of the expirer, whose clock is an hour ahead. So clients can still change what it
  /// finds.
  ServiceStatus expire(List<Integer> on) {
    Function<DeviceCalls, ExpiringSource> source =
        calls ->
            (before, after, limit) ->
                own(
                    ExpiringSource.over(calls).expiring(before, after, limit),
                    found -> found.path().account());
    return pass(
        new Expirer(
            new ExpirerConfig(LONG, Duration.ofMinutes(10), 1),
            backends(),
            EventNotes.NONE,
            local(object, on, source),
            InstantSource.offset(runtime.clock(), Duration.ofHours(1))));
  }

  static long inMinutes(int minutes) {
    return Instant.now().getEpochSecond() + 60L * minutes;
  }

  static Timestamp daysAgo(int days) {
    return Timestamp.of(Instant.now().minus(Duration.ofDays(days)));
  }

  static DeviceCommand put(
      Versioning versioning, Map<Register, String> registers, String... fields) {
    return new DeviceCommand.Put(
        versioning,
        Optional.empty(),
        Headers.of(fields).set("Content-Type", "a/b"),
        registers,
        Transfer.plain(MD5));
  }

  /// Changes the object on some devices, and tells no other.
  void change(List<Integer> on, DeviceCommand command, Timestamp at) throws ReplicaFault {
    for (int id : on) {
      Body body =
          command instanceof DeviceCommand.Put
              ? Body.of(BODY.getBytes(StandardCharsets.UTF_8))
              : Body.empty();
      assertThat(changeOn(device(object, id), object, command.at(at), body).status())
          .isBetween(201, 204);
    }
  }

  ObjectHead head(int id, Place place) throws ReplicaFault {
    return devices.head(device(place, id), place);
  }

  /// The primaries that have a body.
  List<Integer> live(Place place) throws ReplicaFault {
    List<Integer> live = new ArrayList<>();
    for (int id : ALL) {
      if (head(id, place).isLive()) {
        live.add(id);
      }
    }
    return live;
  }

  /// Waits until all replicas of a container list so many bodies.
  void awaitBodies(Place container, int bodies) {
    for (RingDevice device : container.primaries()) {
      Waiting.await(
          "the rows",
          () ->
              devices
                  .ask(device, container, "HEAD", new Headers())
                  .headers()
                  .getOr("X-Container-Bytes-Used", "")
                  .equals("" + bodies * BODY.length()));
    }
  }
}
