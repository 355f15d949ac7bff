package org.martlet.launcher.witness;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.martlet.common.disk.Disk;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Refused;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.ring.RingSeal;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.launcher.cluster.NodeClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The witness of one storage service, and its exchange with those of its neighbours:
/// `POST /devices.stamps`, signed. Both bodies are sealed as rings are.
///
/// - Threads: one of its own, between [#start] and [#close]; requests never block.
public final class Witnesses implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Witnesses.class);
  private static final String PATH = "/devices.stamps";
  private static final String SEALED_AS = "stamps";

  /// So long a start or a stop waits for a neighbour that is silent.
  public static final Duration PATIENCE = Duration.ofSeconds(1);

  private final StampedService service;
  private final Slots slots;
  private final Witness witness;
  private final NodeClient client;
  private final BackendSignature signature;
  private final RingSeal seal;
  private final CountDownLatch closed = new CountDownLatch(1);

  public Witnesses(
      StampedService service,
      Slots slots,
      NodeClient client,
      BackendSignature signature,
      RingSeal seal) {
    this.service = service;
    this.slots = slots;
    this.witness = new Witness(slots);
    this.client = client;
    this.signature = signature;
    this.seal = seal;
  }

  /// For the disks that serve under a name.
  public Continuity of(String name, Disk disk) {
    return new StampedDisk(name, service, slots, witness, disk, new SecureRandom());
  }

  /// Tells the neighbours what this server knows, and hears what they know. Blocks.
  ///
  /// @return whether one of them answered
  public boolean exchange() {
    return exchange(PATIENCE);
  }

  private boolean exchange(Duration patience) {
    byte[] told = witness.testimony().json();
    long deadline = System.nanoTime() + patience.toNanos();
    List<HttpClient.Call> calls =
        slots.neighbours().stream()
            .map(server -> client.send(server, "POST", PATH, sealed(told), told))
            .toList();
    boolean heard = false;
    for (HttpClient.Call call : calls) {
      NodeClient.Reply reply = NodeClient.reply(call, deadline, Testimony.MAX_BYTES);
      heard |= reply.status() != 0;
      if (reply.status() == 200 && !hear(reply.headers(), reply.body())) {
        LOG.debug("ignored a neighbour's stamps, which cannot be read");
      }
    }
    return heard;
  }

  /// Exchanges as often as disks are stamped; every second while there is news that nobody has
  /// heard.
  public void start() {
    Thread.ofPlatform().daemon().name("witness-" + service.name()).start(this::run);
  }

  private void run() {
    long runsTold = -1;
    int looks = 0;
    try {
      do {
        long runs = witness.runs();
        if (runs != runsTold || ++looks >= StampedDisk.LOOKS_PER_STAMP) {
          looks = 0;
          runsTold = exchangeAndGoOn() ? runs : runsTold;
        }
      } while (!closed.await(1, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean exchangeAndGoOn() {
    try {
      return exchange(PATIENCE.multipliedBy(StampedDisk.LOOKS_PER_STAMP));
    } catch (RuntimeException | Error e) {
      if (closed.getCount() > 0) {
        LOG.error("the exchange of stamps failed; the server will try again", e);
      }
      FatalErrors.passOn(e);
      return false;
    }
  }

  /// Returns a handler that answers the neighbours, and passes on all other requests.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      return request.target().equals(PATH) && request.method().equals("POST")
          ? answer(server)
          : behind.handle(server);
    };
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
    closed.countDown();
  }
}
