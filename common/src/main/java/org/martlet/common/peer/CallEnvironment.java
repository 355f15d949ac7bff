package org.martlet.common.peer;

import org.martlet.common.budget.Priority;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Timeouts;
import org.martlet.common.protocol.BackendSignature;

/// The parts that all requests of a node's background work share.
///
/// @param budget every request and every byte of a body is taken from it
/// @param priority of the requests on their disks
public record CallEnvironment(
    HttpClient client,
    BackendSignature signature,
    Timeouts timeouts,
    Budget budget,
    Priority priority) {
  /// For requests that no disk makes wait.
  public CallEnvironment(
      HttpClient client, BackendSignature signature, Timeouts timeouts, Budget budget) {
    this(client, signature, timeouts, budget, Priority.UNPACED);
  }

  public CallEnvironment with(Priority other) {
    return new CallEnvironment(client, signature, timeouts, budget, other);
  }
}
