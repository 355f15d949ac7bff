package org.martlet.storageservice.container;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;

/// Gives changes of containers their clocks, and sends them.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
record ContainerChanges(ListingServers servers, Accounts accounts, InfoCache cache) {
  /// How often a change is sent at most, each time with a later timestamp, if servers hold one from
  /// a clock that runs ahead.
  private static final int MAX_ROUNDS = 3;

  private static final List<String> CLOCKS =
      List.of(BackendHeaders.PUT_TIMESTAMP, BackendHeaders.DELETE_TIMESTAMP);

  /// Whether any server remembers a deletion of the container.
  boolean hasTombstone(ObjectPath path) throws InterruptedException {
    return servers.readAll(new ListingServers.Ask("HEAD", path, "", new Headers(), "-")).stream()
        .map(head -> clock(head.headers().get(BackendHeaders.DELETE_TIMESTAMP)))
        .anyMatch(deleted -> deleted.isAfter(Timestamp.ZERO));
  }

  /// The answers of most servers to a HEAD of the container.
  private List<Response> heads(Caller caller, ObjectPath path) throws InterruptedException {
    return servers.readAll(
        new ListingServers.Ask("HEAD", path, "", new Headers(), caller.transactionId()));
  }

  /// One of the changes of [ListingServers].
  interface Sender {
    Response send(ListingServers.Ask ask) throws InterruptedException;
  }

  /// Sends a change. If servers hold a later timestamp, since another proxy's clock runs ahead, the
  /// change is sent again with one that is later still, so that the client's last change wins.
  ///
  /// @param first for the first round; a later one relies on nothing that was read before
  Response send(Caller caller, ObjectPath path, String method, Headers headers, Sender first)
      throws InterruptedException {
    Timestamp clock = accounts.nextClock();
    Response answer = first.send(ask(caller, path, method, headers, clock));
    for (int round = 1; answer.status() == 409 && round < MAX_ROUNDS; round++) {
      Timestamp stored = storedClock(caller, path);
      if (!stored.isAfter(clock)) {
        break;
      }
      clock = accounts.clockAfter(stored);
      answer = servers.change(ask(caller, path, method, headers, clock));
    }
    cache.forgetContainer(path.account(), String.valueOf(path.container()));
    if (!answer.isSuccess()) {
      throw Failure.ofStatus(answer.status(), "changing the container");
    }
    return answer;
  }

  private static ListingServers.Ask ask(
      Caller caller, ObjectPath path, String method, Headers headers, Timestamp clock) {
    Headers sent = headers.copy().set(BackendHeaders.TIMESTAMP, clock.internal());
    return new ListingServers.Ask(method, path, "", sent, caller.transactionId());
  }

  /// The latest time at which the container was created or deleted, according to any server.
  private Timestamp storedClock(Caller caller, ObjectPath path) throws InterruptedException {
    Timestamp newest = Timestamp.ZERO;
    for (Response head : heads(caller, path)) {
      for (String name : CLOCKS) {
        newest = Timestamp.max(newest, clock(head.headers().get(name)));
      }
    }
    return newest;
  }

  /// Parses a timestamp. A missing or malformed one counts as older than all others.
  private static Timestamp clock(@Nullable String text) {
    if (text == null) {
      return Timestamp.ZERO;
    }
    try {
      return Timestamp.parse(text);
    } catch (IllegalArgumentException e) {
      return Timestamp.ZERO;
    }
  }
}
