package org.martlet.objectserver.server.peer;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.protocol.Refused;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.BodyPump;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.GatheredBody;
import org.martlet.objectserver.server.device.ReadBuffers;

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
      throw tooLarge(limit);
    }
    long bytes = body.length() < 0 ? limit : body.length();
    return budget
        .take(device.name(), bytes)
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
                    .whenComplete((done, failure) -> budget.release(device.name(), bytes)));
  }

  /// The same for a long body, which stays in pieces outside the heap.
  ///
  /// @param then gets views, which are valid until its result is complete
  public <T> CompletableFuture<T> gather(
      Device device,
      Body body,
      int limit,
      ReadBuffers buffers,
      Function<List<ByteBuffer>, CompletableFuture<T>> then) {
    if (body.length() > limit) {
      body.close();
      throw tooLarge(limit);
    }
    long bytes = body.length() < 0 ? limit : body.length();
    GatheredBody gathered = new GatheredBody(body.length(), buffers);
    return budget
        .take(device.name(), bytes)
        .thenCompose(
            taken ->
                BodyPump.run(body, chunk -> add(gathered, bytes, chunk))
                    .thenCompose(whole -> then.apply(gathered.views()))
                    .whenComplete(
                        (done, failure) -> {
                          gathered.release();
                          budget.release(device.name(), bytes);
                        }))
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                body.close();
              }
            });
  }

  private static CompletableFuture<@Nullable Void> add(
      GatheredBody gathered, long limit, Chunk chunk) {
    if (gathered.size() + chunk.size() > limit) {
      chunk.release();
      return CompletableFuture.failedFuture(tooLarge(limit));
    }
    gathered.add(chunk);
    return CompletableFuture.completedFuture(null);
  }

  private static Refused tooLarge(long limit) {
    return new Refused(413, "The body is longer than " + limit + " bytes");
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
