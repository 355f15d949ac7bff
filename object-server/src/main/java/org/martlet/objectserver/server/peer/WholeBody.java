package org.martlet.objectserver.server.peer;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Refused;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.Device;

/// Reads whole bodies of requests into memory from the budget for bodies.
public final class WholeBody {
  private final BodyBudget budget;

  public WholeBody(BodyBudget budget) {
    this.budget = budget;
  }

  /// Reads a body and passes it on. The memory stays reserved until the next step has ended.
  ///
  /// @param limit a larger body gets 413, before it arrives if its length is known
  /// @param then the next step; if it throws [IllegalArgumentException], the answer is 400
  public <T> CompletableFuture<T> read(
      Device device, Body body, int limit, Function<byte[], CompletableFuture<T>> then) {
    if (body.length() > limit) {
      body.close();
      throw new Refused(413, "The body is longer than " + limit + " bytes");
    }
    long bytes = body.length() < 0 ? limit : body.length();
    return budget
        .take(device, bytes)
        .whenComplete(
            (taken, failure) -> {
              if (failure != null) {
                body.close();
              }
            })
        .thenCompose(
            taken ->
                Bodies.readAll(body, limit)
                    .thenCompose(whole -> understood(whole, then))
                    .whenComplete((done, failure) -> budget.release(device, bytes)));
  }

  private static <T> CompletableFuture<T> understood(
      byte[] whole, Function<byte[], CompletableFuture<T>> then) {
    try {
      return then.apply(whole);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The body is not understood: " + e.getMessage());
    }
  }
}
