package org.martlet.launcher.role;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Response;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.device.LocalDevices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Refuses requests that were meant for another machine. Senders keep names and connections for a
/// while, and addresses may move to another machine, which may have a device with the same name.
///
/// A request is refused (421) if its `Host` belongs to another machine by a ring that also has this
/// one. This check is not possible if no ring has this machine with an address that it knows
/// (behind NAT, or before it is in a ring), or if the name is in no ring (a command, an older
/// ring).
///
/// - Threads: any; [#refresh] looks up names and blocks.
final class Addressee {
  private static final Logger LOG = LoggerFactory.getLogger(Addressee.class);

  private static final Duration FIRST_LOOKUP = Duration.ofSeconds(5);
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  private final LocalDevices here;
  private final List<RingHolder> rings;
  private final Set<String> told = ConcurrentHashMap.newKeySet();
  private volatile Set<String> others = Set.of();
  private volatile Set<String> ours = Set.of();

  /// @param here knows which devices of the rings this process serves
  /// @param rings those of the service
  Addressee(LocalDevices here, List<RingHolder> rings) {
    this.here = here;
    this.rings = List.copyOf(rings);
  }

  /// Finds out which addresses belong to which machine, now and regularly. Slow look-ups of names
  /// do not delay the start of a server: until they are done, nothing is refused.
  void follow(SharedRuntime runtime) {
    Future<?> first =
        CompletableFuture.runAsync(
            this::refresh, Thread.ofPlatform().daemon().name("lookups")::start);
    try {
      first.get(FIRST_LOOKUP.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.warn("looking up the ring's host names takes long; is the name server healthy?");
    } catch (ExecutionException e) {
      throw new IllegalStateException("addresses cannot be told apart", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    runtime.every("lookups", INTERVAL, this::refresh);
  }

  /// Finds out again which addresses belong to which machine.
  synchronized void refresh() {
    try {
      here.refresh();
    } catch (IOException e) {
      LOG.debug("the addresses of this machine stay as they were", e);
    }
    Set<String> own = new HashSet<>();
    Set<String> foreign = new HashSet<>();
    for (RingHolder ring : rings) {
      for (RingDevice device : ring.current().devices()) {
        Set<String> of = here.test(device) ? own : foreign;
        of.add(device.address());
        of.add(device.replicationAddress());
      }
    }
    foreign.removeAll(own);
    ours = Set.copyOf(own);
    others = own.isEmpty() ? Set.of() : Set.copyOf(foreign);
  }

  /// Whether a ring has this service at that address; never blocks.
  boolean isOwn(String address) {
    return ours.contains(address);
  }

  /// Returns a handler that checks requests before the service.
  HttpHandler before(HttpHandler behind) {
    return server -> {
      String meant = server.request().headers().getOr("Host", "");
      return others.contains(meant)
          ? CompletableFuture.completedFuture(refusal(meant))
          : behind.handle(server);
    };
  }

  private Response refusal(String meant) {
    if (told.add(meant)) {
      LOG.warn(
          "refused requests for {}, which is another machine of the ring: its name or address now"
              + " leads here",
          meant);
    }
    return Response.text(421, "This server is not " + meant);
  }
}
