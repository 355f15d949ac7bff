package org.martlet.common.http.local;

import com.google.common.base.Ticker;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.OrdinaryHeads;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.server.LocalDoor;
import org.martlet.common.http.server.LocalVisit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A client that calls servers of its own process directly, and others over the network.
///
/// - Some requests to a server of this process still use the network: those to a server that has
///   begun to stop, and those that a connection would change or refuse, such as one with a very
///   long head. So both ways give the same answers.
/// - [#sweep] enforces the timeouts, so somebody must call it regularly.
/// - Threads: any. Futures may complete on threads of the servers. Callbacks must not block.
public final class LocalClient implements HttpClient {

  private static final Logger LOG = LoggerFactory.getLogger(LocalClient.class);

  private final HttpClient network;
  private final Ticker ticker;
  private final Map<Endpoint, LocalDoor> doors = new ConcurrentHashMap<>();
  private final Set<LocalCall> calls = ConcurrentHashMap.newKeySet();

  /// @param network the client for servers of other processes; closed with this one
  public LocalClient(HttpClient network, Ticker ticker) {
    this.network = network;
    this.ticker = ticker;
  }

  /// Says that a server of this process listens at an address.
  public void reach(Endpoint address, LocalDoor server) {
    doors.put(address, server);
  }

  @Override
  public Call send(Endpoint to, Request request, Timeouts timeouts) {
    LocalCall call = enter(to, request, timeouts, LocalCall.Way.WHOLE);
    return call == null ? network.send(to, request, timeouts) : call;
  }

  @Override
  public Call exchange(Endpoint to, Request request, Timeouts timeouts, PeerKey key) {
    LocalCall call = enter(to, request, timeouts, LocalCall.Way.ADMITTED);
    return call == null ? network.exchange(to, request, timeouts, key) : call;
  }

  @Override
  public Upload open(Endpoint to, Request request, Timeouts timeouts) {
    LocalCall call = enter(to, request, timeouts, LocalCall.Way.AFTER_CONSENT);
    return call == null ? network.open(to, request, timeouts) : call;
  }

  @Override
  public boolean isConnected(Endpoint to) {
    return isLocal(to) || network.isConnected(to);
  }

  @Override
  public boolean isLocal(Endpoint to) {
    LocalDoor door = doors.get(to);
    return door != null && door.isOpen();
  }

  /// Ends requests whose timeout is over.
  public void sweep() {
    long now = ticker.read();
    for (LocalCall call : calls) {
      try {
        call.endIfLate(now);
      } catch (RuntimeException e) {
        LOG.error("a request whose timeout is over could not be ended", e);
      }
    }
  }

  @Override
  public void close() {
    calls.forEach(LocalCall::abort);
    network.close();
  }

  private @Nullable LocalCall enter(
      Endpoint to, Request request, Timeouts timeouts, LocalCall.Way way) {
    LocalDoor door = doors.get(to);
    if (door == null || !door.isOpen() || !OrdinaryHeads.has(request)) {
      return null;
    }
    LocalCall call = new LocalCall(to, request, way, timeouts, ticker, calls::remove);
    Optional<LocalVisit> visit = door.enter(call.request(), LocalVisit.HERE, call::cut);
    if (visit.isEmpty()) {
      return null;
    }
    calls.add(call);
    call.start(visit.get());
    return call;
  }
}
