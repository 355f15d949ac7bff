package org.martlet.common.peer;

import java.util.Optional;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Timeouts;
import org.martlet.common.protocol.BackendSignature;

/// The parts that all requests of a node's background work share.
///
/// @param budget every request and every byte of a body is taken from it
/// @param priority of the requests on their disks
/// @param link also takes the bodies of repair, in both directions
public record CallEnvironment(
    HttpClient client,
    BackendSignature signature,
    Timeouts timeouts,
    Budget budget,
    Priority priority,
    Optional<Budget> link) {
  public CallEnvironment(
      HttpClient client,
      BackendSignature signature,
      Timeouts timeouts,
      Budget budget,
      Priority priority) {
    this(client, signature, timeouts, budget, priority, Optional.empty());
  }

  /// For requests that no disk makes wait.
  public CallEnvironment(
      HttpClient client, BackendSignature signature, Timeouts timeouts, Budget budget) {
    this(client, signature, timeouts, budget, Priority.UNPACED);
  }

  public CallEnvironment with(Priority other) {
    return new CallEnvironment(client, signature, timeouts, budget, other, link);
  }

  /// For devices behind a network link that has a budget of its own.
  public CallEnvironment over(Budget other) {
    return new CallEnvironment(client, signature, timeouts, budget, priority, Optional.of(other));
  }
}
