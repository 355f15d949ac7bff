package org.martlet.control.witness;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.martlet.common.disk.Disk;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.ring.RingSeal;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.Chores;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.control.cluster.NodeClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The witness of one storage service, and its exchange with those of its neighbours:
/// `POST /devices.stamps`, signed. Both bodies are sealed as rings are.
///
/// - Threads: a chore, between [#start] and [#close]; requests never block.
public final class Witnesses implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Witnesses.class);
  private static final String PATH = "/devices.stamps";
  private static final String SEALED_AS = "stamps";

  /// So long a server waits for a silent neighbour where nothing depends on the answer.
  public static final Duration PATIENCE = Duration.ofSeconds(1);

  /// A new JVM on a busy machine takes seconds for its first connection.
  public static final Duration OUT_OF_REACH = Duration.ofSeconds(10);

  private final StampedService service;
  private final Slots slots;
  private final Witness witness;
  private final NodeClient client;
  private final BackendSignature signature;
  private final RingSeal seal;
  private final ClockWatch time;
  private final Set<Endpoint> asked = ConcurrentHashMap.newKeySet();

  /// The neighbours that answered last time, with the [Witness#runs] that they have heard of.
  private final Map<Endpoint, Long> told = new ConcurrentHashMap<>();

  private volatile boolean isSettled;
  private volatile Optional<Chore> exchanges = Optional.empty();
  private long looks;

  public Witnesses(
      StampedService service,
      Slots slots,
      NodeClient client,
      BackendSignature signature,
      RingSeal seal,
      WitnessedClock clock) {
    this.time = new ClockWatch(clock, slots::others, client, signature);
    this.service = service;
    this.slots = slots;
    this.witness = new Witness(slots);
    this.client = client;
    this.signature = signature;
    this.seal = seal;
  }

  /// For the disks that serve under a name.
  public Continuity of(String name, Disk disk) {
    Continuity stamps = new StampedDisk(name, service, slots, witness, disk, new SecureRandom());
    return new DatedDisk(stamps, service.name(), disk, time.clock());
  }

  /// Tells the neighbours what this server knows, and hears what they know. Waits only for a
  /// moment.
  public void exchange() {
    await(slots.neighbours(), PATIENCE);
  }

  /// Asks all other servers for their time, if the clock is in doubt. Waits only for a moment.
  public void compareClocks() {
    time.ask(PATIENCE);
  }

  /// Waits until each neighbour has answered once, or is found to be out of reach. Only then do
  /// disks get requests. The server must listen by now: so of two servers that start together, at
  /// least one reaches the other.
  public void settle() {
    await(slots.neighbours().stream().filter(one -> !told.containsKey(one)).toList(), OUT_OF_REACH);
    isSettled = true;
  }

  private void await(List<Endpoint> servers, Duration patience) {
    CompletableFuture.allOf(servers.stream().map(this::ask).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /// An answer counts as soon as it is there, whoever else is silent. Never fails.
  private CompletableFuture<?> ask(Endpoint server) {
    long runs = witness.runs();
    byte[] known = witness.testimony().json();
    HttpClient.Call call = client.send(server, "POST", PATH, sealed(known), known);
    asked.add(server);
    return call.response()
        .thenCompose(this::hear)
        .orTimeout(OUT_OF_REACH.toMillis(), TimeUnit.MILLISECONDS)
        .handle(
            (heard, failure) -> {
              if (failure == null) {
                told.put(server, runs);
              } else {
                told.remove(server);
                call.abort();
              }
              return asked.remove(server);
            });
  }

  private CompletableFuture<Void> hear(Response response) {
    return Bodies.readAll(response.body(), Testimony.MAX_BYTES)
        .thenAccept(
            content -> {
              if (response.status() == 200 && !hear(response.headers(), content)) {
                LOG.debug("ignored a neighbour's stamps, which cannot be read");
              }
            });
  }

  /// Exchanges as often as disks are stamped; every second with a neighbour that has missed news,
  /// or was silent.
  public void start() {
    exchanges =
        Optional.of(
            chores()
                .repeat(
                    "witness-" + service.name(),
                    Duration.ZERO,
                    () -> {
                      askAround(++looks % StampedDisk.LOOKS_PER_STAMP == 0);
                      return Duration.ofSeconds(1);
                    }));
  }

  /// Those of the process.
  public Chores chores() {
    return time.clock().chores();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // it never fails
  private void askAround(boolean everybody) {
    time.look();
    List<Endpoint> neighbours = slots.neighbours();
    told.keySet().retainAll(neighbours);
    for (Endpoint server : neighbours) {
      if (!asked.contains(server)
          && (everybody || told.getOrDefault(server, -1L) != witness.runs())) {
        ask(server);
      }
    }
  }

  /// Returns a handler that answers the neighbours, and is the [#guard] for all other requests.
  public HttpHandler before(HttpHandler behind) {
    HttpHandler guarded = time.before(guard(behind));
    return server -> {
      Request request = server.request();
      return request.target().equals(PATH) && request.method().equals("POST")
          ? answer(server)
          : guarded.handle(server);
    };
  }

  /// Returns a handler that refuses the requests for a disk before [#settle], and from the moment
  /// in which the disk is known to be old until it is opened again. They do not wait: an old disk
  /// elsewhere may have answered the same read before it was told.
  public HttpHandler guard(HttpHandler behind) {
    return server -> {
      // In this order: what the neighbours have said is known when the flag is set.
      boolean isEarly = !isSettled;
      Map<String, Boolean> outdated = witness.outdated();
      if (isEarly || outdated.containsValue(true)) {
        String[] path = server.request().rawPath().split("/", 3);
        String name = path.length < 2 ? "" : PercentCoding.decodeLeniently(path[1]);
        if (outdated.getOrDefault(name, false)) {
          return refusal(server, 507, "Drive " + name + " has missed changes");
        }
        if (isEarly && outdated.containsKey(name)) {
          return refusal(server, 503, "The server is starting");
        }
      }
      return behind.handle(server);
    };
  }

  /// Whether the [#guard] lets requests for a disk in; for requests that name several.
  public boolean admits(String disk) {
    return isSettled && !witness.outdated().getOrDefault(disk, false);
  }

  private static CompletableFuture<Response> refusal(ServerRequest server, int status, String why) {
    return CompletableFuture.completedFuture(
        new Refused(status, why).response(!server.request().method().equals("HEAD")));
  }

  private CompletableFuture<Response> answer(ServerRequest server) {
    try {
      signature.check(server);
    } catch (Refused refused) {
      return CompletableFuture.completedFuture(refused.response());
    }
    Request request = server.request();
    return Bodies.readAll(request.body(), Testimony.MAX_BYTES)
        .handle(
            (content, failure) -> {
              if (failure != null || !hear(request.headers(), content)) {
                return Response.text(422, "the stamps cannot be read");
              }
              byte[] known = witness.testimony().json();
              return new Response(200, sealed(known), Body.of(known));
            });
  }

  private Headers sealed(byte[] content) {
    return Headers.of(
        BackendHeaders.RING_SEAL, seal.write(RingSeal.Sealed.of(SEALED_AS, 0, content)));
  }

  /// @return false if it is damaged, or not of this cluster
  private boolean hear(Headers headers, byte[] content) {
    try {
      RingSeal.Sealed sealed = seal.read(headers.getOr(BackendHeaders.RING_SEAL, ""));
      if (!sealed.name().equals(SEALED_AS) || !sealed.isOf(content)) {
        return false;
      }
      witness.hear(Testimony.parse(content));
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Override
  public void close() {
    exchanges.ifPresent(Chore::close);
  }
}
