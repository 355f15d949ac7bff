package org.martlet.common.http.client;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.link.LinkUpgrade;
import org.martlet.common.http.wire.Connection;

/// A link to one server, if there is one. It is made on the side, of a connection of the pool: no
/// request waits for it, and only HTTP reports why a server cannot be reached.
///
/// - Threads: any.
final class LinkPlace {
  /// The time between two attempts.
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// The time between two attempts if the server has answered, but without a link.
  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(30);

  private final EndpointPool pool;
  private volatile @Nullable ClientLink ready;

  /// The link that is ready, or waits to be admitted.
  private @Nullable ClientLink latest;

  private boolean isAsking;
  private boolean isClosed;
  private long nextAttempt;

  LinkPlace(EndpointPool pool) {
    this.pool = pool;
    this.nextAttempt = now();
  }

  private long now() {
    return pool.client().loops().group().ticker().nanoTime();
  }

  boolean isReady() {
    return ready != null;
  }

  /// The link; if there is none, this begins to make one for later requests.
  Optional<ClientLink> link(PeerKey key, Timeouts timeouts) {
    ClientLink known = ready;
    if (known == null && mayAsk()) {
      ask(key, timeouts);
    }
    return Optional.ofNullable(known);
  }

  private synchronized boolean mayAsk() {
    boolean may = !isClosed && !isAsking && latest == null && now() - nextAttempt >= 0;
    isAsking |= may;
    return may;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a failure only leads to a pause
  private void ask(PeerKey key, Timeouts timeouts) {
    ClientCall call = new ClientCall(pool, LinkUpgrade.request(), timeouts, false);
    call.upgradeWith(answer -> made(key, answer));
    call.response()
        .whenComplete(
            (answer, failure) -> {
              boolean isRefused =
                  answer != null && answer.status() != 101 && answer.status() != 503;
              asked(isRefused ? PAUSE_AFTER_REFUSAL : PAUSE);
              if (answer != null) {
                answer.body().close();
              }
            });
    pool.submit(call, false);
  }

  private synchronized Connection made(PeerKey key, Headers answer) {
    byte[] proof = key.prove(pool.endpoint().toString(), answer.getOr(LinkUpgrade.CHALLENGE, ""));
    latest = new ClientLink(this, proof, pool.client().config().idle());
    return latest;
  }

  private synchronized void asked(Duration pause) {
    isAsking = false;
    nextAttempt = now() + pause.toNanos();
  }

  synchronized void ready(ClientLink link) {
    if (isClosed) {
      link.closeSoon();
    } else {
      ready = link;
    }
  }

  synchronized void lost(ClientLink link) {
    if (link == latest) {
      latest = null;
      ready = null;
    }
  }

  synchronized void close() {
    isClosed = true;
    ClientLink open = ready;
    if (open != null) {
      open.closeSoon();
    }
  }
}
