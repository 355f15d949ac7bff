package org.martlet.common.http.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpFault;
import org.martlet.common.runtime.FatalErrors;

/// The connections to one server. The last used one is used first, so that superfluous ones expire.
///
/// - Invariant: a call waits only if there is no free connection, and no further one is allowed.
/// - Threads: any; no other code is called while the lock is held.
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failed writes by itself
final class EndpointPool {
  /// With a connection for each of their loops, large machines would use up those of a server.
  static final int FEW_IDLE = 4;

  private static final int MOST_LINKS = 8;

  /// Of a name outside the cluster. They share the time for a connection.
  private static final int ADDRESSES = 3;

  private final Endpoint endpoint;

  /// The server, or the gateway to it.
  private final Endpoint hop;

  private final ClientState client;
  private final ReentrantLock lock = new ReentrantLock();
  private final ArrayDeque<ClientConnection> idle = new ArrayDeque<>();
  private final ArrayDeque<ClientCall> waiting = new ArrayDeque<>();
  private final Set<ClientConnection> connections = new HashSet<>();
  private final List<LinkPlace> links;
  private int open;
  private boolean closed;

  EndpointPool(Endpoint endpoint, ClientState client) {
    this.endpoint = endpoint;
    this.hop = client.gateway().map(Gateway::address).orElse(endpoint);
    this.client = client;
    int places = Math.clamp(client.loops().count() / 2, 1, MOST_LINKS);
    this.links = Stream.generate(() -> new LinkPlace(this)).limit(places).toList();
  }

  /// One event loop at each end does all the work of a link, so a large machine has several. All
  /// requests for a device take the same: its window is then the same on any machine.
  LinkPlace link(String lane) {
    return links.get(Math.floorMod(lane.hashCode(), links.size()));
  }

  Endpoint endpoint() {
    return endpoint;
  }

  ClientState client() {
    return client;
  }

  /// Sends a call as soon as there is a connection.
  ///
  /// @param fresh whether to use a new connection if possible, because an idle one turned out to be
  ///     closed
  void submit(ClientCall call, boolean fresh) {
    ClientConnection reused = null;
    Refusal refusal = Refusal.NONE;
    boolean waits = false;
    lock.lock();
    try {
      reused = closed || fresh ? null : takeIdle(call);
      if (closed) {
        refusal = Refusal.CLOSED;
      } else if (reused == null && open < client.config().maxPerEndpoint()) {
        open++;
      } else if (reused == null && waiting.size() < client.config().maxWaiting()) {
        waiting.add(call);
        waits = true;
      } else if (reused == null) {
        refusal = Refusal.FULL;
      }
    } finally {
      lock.unlock();
    }
    if (reused != null) {
      start(reused, call, true);
    } else if (refusal != Refusal.NONE) {
      call.fail(refusal.fault(endpoint));
    } else if (waits) {
      expire(call);
    } else {
      connect(call);
    }
  }

  /// One on the call's own loop; if a new one there is too many, one on the loops for this kind of
  /// call; any other only if no further connection is allowed. The caller holds the lock.
  private @Nullable ClientConnection takeIdle(ClientCall call) {
    EventLoop home = call.home();
    ClientConnection found = home == null ? null : takeIdleOn(home::equals);
    if (found == null && (home == null || !mayGrowBesideIdleOnes())) {
      found = takeIdleOn(loop -> loopsFor(call).equals(loop.parent()));
    }
    return found != null || open < client.config().maxPerEndpoint() ? found : idle.pollFirst();
  }

  private boolean mayGrowBesideIdleOnes() {
    return idle.size() < FEW_IDLE
        && open < client.config().maxIdlePerEndpoint()
        && client.connectionCount() < client.config().maxTotal() / 2;
  }

  private @Nullable ClientConnection takeIdleOn(Predicate<EventLoop> isWanted) {
    for (Iterator<ClientConnection> each = idle.iterator(); each.hasNext(); ) {
      ClientConnection connection = each.next();
      if (isWanted.test(connection.channel().eventLoop())) {
        each.remove();
        return connection;
      }
    }
    return null;
  }

  private EventLoopGroup loopsFor(ClientCall call) {
    return call.awaitsConsent() ? client.loops().uploads() : client.loops().group();
  }

  boolean isConnected() {
    if (links.stream().anyMatch(LinkPlace::isReady)) {
      return true;
    }
    lock.lock();
    try {
      return !connections.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /// Removes a call from the queue; false if it is not there.
  boolean forget(ClientCall call) {
    lock.lock();
    try {
      return waiting.remove(call);
    } finally {
      lock.unlock();
    }
  }

  /// A connection is free again; called on its loop.
  void release(ClientConnection connection) {
    ClientCall next = null;
    ClientConnection surplus = null;
    lock.lock();
    try {
      next = waiting.poll();
      if (next == null) {
        // The oldest goes: it may be on other loops than the present calls need.
        idle.addFirst(connection);
        surplus =
            closed || idle.size() > client.config().maxIdlePerEndpoint() ? idle.pollLast() : null;
      }
    } finally {
      lock.unlock();
    }
    if (next != null) {
      connection.start(next, true);
    } else if (surplus != null) {
      surplus.onLoop(surplus::closeIdle);
    }
  }

  /// A connection was closed, in whatever state it was.
  void closed(ClientConnection connection) {
    lock.lock();
    try {
      idle.remove(connection);
      connections.remove(connection);
    } finally {
      lock.unlock();
    }
    placeFreed();
  }

  /// Closes the idle connection that was unused for the longest time; false if there is none.
  boolean evict() {
    ClientConnection oldest;
    lock.lock();
    try {
      oldest = idle.pollLast();
    } finally {
      lock.unlock();
    }
    if (oldest == null) {
      return false;
    }
    oldest.onLoop(oldest::closeIdle);
    return true;
  }

  /// Closes all idle connections.
  void closeIdle() {
    while (evict()) {
      // Try the next one.
    }
  }

  void close() {
    List<ClientCall> refused;
    List<ClientConnection> open;
    lock.lock();
    try {
      closed = true;
      refused = new ArrayList<>(waiting);
      waiting.clear();
      idle.clear();
      open = new ArrayList<>(connections);
    } finally {
      lock.unlock();
    }
    links.forEach(LinkPlace::close);
    for (ClientCall call : refused) {
      call.fail(Refusal.CLOSED.fault(endpoint));
    }
    for (ClientConnection connection : open) {
      connection.onLoop(() -> connection.abort(Refusal.CLOSED.fault(endpoint)));
    }
  }

  private enum Refusal {
    NONE,
    CLOSED,
    FULL;

    HttpFault fault(Endpoint to) {
      return this == CLOSED
          ? new HttpFault(HttpFault.Kind.ABORTED, "the client is closed")
          : new HttpFault(HttpFault.Kind.EXHAUSTED, "too many requests wait for " + to);
    }
  }

  private void start(ClientConnection connection, ClientCall call, boolean reused) {
    if (!connection.onLoop(() -> connection.start(call, reused))) {
      call.fail(Refusal.CLOSED.fault(endpoint));
    }
  }

  /// A connection becomes free with a response, so the call waits as long as for its own.
  private void expire(ClientCall call) {
    long nanos = call.timeouts().response().toNanos();
    Runnable expired =
        () -> {
          if (forget(call)) {
            call.fail(
                new HttpFault(
                    HttpFault.Kind.EXHAUSTED, "no connection to " + endpoint + " became free"));
          }
        };
    Future<?> timer = client.loops().group().schedule(expired, nanos, TimeUnit.NANOSECONDS);
    // Otherwise the timer keeps the request's body in memory.
    call.response().whenComplete((response, failure) -> timer.cancel(false));
  }

  /// Gives the place of a closed connection to the call that has waited longest.
  private void placeFreed() {
    ClientCall next;
    client.connectionGone();
    lock.lock();
    try {
      next = waiting.poll();
      if (next == null) {
        open--;
      }
    } finally {
      lock.unlock();
    }
    if (next != null) {
      connect(next);
    }
  }

  private void connect(ClientCall call) {
    if (!client.connectionAllowed()) {
      placeFreed();
      call.fail(new HttpFault(HttpFault.Kind.EXHAUSTED, "there are too many connections"));
      return;
    }
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(hop.host());
    if (literal != null) {
      connect(call, List.of(literal), 0);
    } else {
      lookUp(call);
    }
  }

  private void lookUp(ClientCall call) {
    try {
      expireLookup(call);
    } catch (RejectedExecutionException e) {
      connectFailed(call, "this side is shutting down", e);
      return;
    }
    client
        .loops()
        .lookups()
        .addresses(hop.host(), call.timeouts().connect().dividedBy(4))
        .whenComplete((found, failure) -> orFail(call, () -> lookedUp(call, found, failure)));
  }

  private void lookedUp(
      ClientCall call, @Nullable List<InetAddress> found, @Nullable Throwable failure) {
    if (found != null) {
      connect(call, found.stream().limit(client.isToOutside() ? ADDRESSES : 1).toList(), 0);
    } else if (failure instanceof UnknownHostException) {
      connectFailed(call, "its name is not known", null);
    } else {
      connectFailed(call, "its name cannot be looked up", failure);
    }
  }

  private void expireLookup(ClientCall call) {
    HttpFault late =
        new HttpFault(HttpFault.Kind.CONNECT, "looking up " + hop.host() + " takes too long");
    client
        .loops()
        .group()
        .schedule(
            () -> {
              if (!call.isAttached()) {
                call.fail(late);
              }
            },
            call.timeouts().connect().toNanos(),
            TimeUnit.NANOSECONDS);
  }

  /// Always in a task: while the loop handles a batch of events, a new socket could get the
  /// descriptor of one that was just closed, and with it that one's event.
  private void connect(ClientCall call, List<InetAddress> addresses, int index) {
    EventLoop home = call.home();
    EventLoop loop = home == null ? loopsFor(call).next() : home;
    try {
      loop.execute(() -> orFail(call, () -> connect(call, addresses, index, loop)));
    } catch (RejectedExecutionException e) {
      connectFailed(call, "this side is shutting down", e);
    }
  }

  /// On the loop: the connection must have its call before it reads what a server says first.
  private void connect(ClientCall call, List<InetAddress> addresses, int index, EventLoop loop) {
    ClientConnection connection = new ClientConnection(this);
    try {
      // The kernel of a busy server accepts at once, but the handshake needs its process.
      Optional<SslHandler> tls =
          client.tls().handler(client.loops().allocator(), endpoint, call.timeouts().response());
      ChannelFuture connected =
          client
              .bootstrap(loop, call.timeouts().connect().dividedBy(addresses.size()))
              .handler(tls.isEmpty() ? connection : secured(call, tls.get(), connection))
              .connect(new InetSocketAddress(addresses.get(index), hop.port()));
      connected.addListener(
          done -> {
            if (done.isSuccess() && tls.isPresent()) {
              tls.get()
                  .handshakeFuture()
                  .addListener(
                      agreed -> orFail(call, () -> agreed(call, connection, agreed.cause())));
            } else if (!done.isSuccess() && index + 1 < addresses.size()) {
              connect(call, addresses, index + 1);
            } else {
              orFail(call, () -> connected(call, connection, done.cause()));
            }
          });
    } catch (RejectedExecutionException | IllegalStateException e) {
      connectFailed(call, "this side is shutting down", e);
    }
  }

  /// Runs a step of a call. Without this, the code that runs it would swallow an exception, and the
  /// call would never end.
  private static void orFail(ClientCall call, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      call.fail(new HttpFault(HttpFault.Kind.ABORTED, "a request could not be begun: " + e, e));
      FatalErrors.passOn(e);
    }
  }

  private ChannelHandler secured(ClientCall call, SslHandler tls, ClientConnection connection) {
    Optional<Gateway> gateway = client.gateway();
    if (gateway.isEmpty()) {
      return both(tls, connection);
    }
    return new Tunnel(
        gateway.get(),
        endpoint,
        call.timeouts().response(),
        both(tls, connection),
        why -> connectFailed(call, why, null));
  }

  private static ChannelHandler both(SslHandler tls, ClientConnection connection) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        channel.pipeline().addLast(tls, connection);
      }
    };
  }

  /// The TLS handshake has ended, with or without success.
  private void agreed(ClientCall call, ClientConnection connection, @Nullable Throwable failure) {
    if (failure != null) {
      connectFailed(call, HandshakeReason.of(failure), failure);
    } else if (!connection.channel().isActive()) {
      connectFailed(call, "it closed the connection at once", null);
    } else {
      connected(call, connection, null);
    }
  }

  private void connected(
      ClientCall call, ClientConnection connection, @Nullable Throwable failure) {
    if (failure != null) {
      connectFailed(call, ConnectReason.of(failure), failure);
      return;
    }
    boolean refused;
    lock.lock();
    try {
      connections.add(connection);
      refused = closed;
    } finally {
      lock.unlock();
    }
    connection.opened();
    if (refused) {
      call.fail(Refusal.CLOSED.fault(endpoint));
      connection.closeIdle();
    } else {
      connection.start(call, false);
    }
  }

  private void connectFailed(ClientCall call, String why, @Nullable Throwable cause) {
    String message =
        "cannot connect to "
            + (hop.equals(endpoint) ? "" : "the proxy " + hop + " for ")
            + endpoint
            + ": "
            + why;
    try {
      placeFreed();
    } finally {
      call.fail(
          cause == null
              ? new HttpFault(HttpFault.Kind.CONNECT, message)
              : new HttpFault(HttpFault.Kind.CONNECT, message, cause));
    }
  }
}
