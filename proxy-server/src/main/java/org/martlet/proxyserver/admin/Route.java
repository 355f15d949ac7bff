package org.martlet.proxyserver.admin;

import java.io.IOException;
import java.util.function.Function;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;

/// An operation with its handler.
public record Route<P extends Record, B, R>(
    Operation<P, B, R> operation, Handler<P, B, ?> handler) {
  /// - Errors: an [ApiException], or a [Failure] of the storage service.
  /// - Threads: the request's own; may block.
  @FunctionalInterface
  public interface Handler<P extends Record, B, R> {
    R handle(AdminCall<P, B> call) throws IOException, InterruptedException;
  }

  /// The same route with its own words for failures of the storage service.
  public Route<P, B, R> failing(Function<Failure, ApiException> words) {
    return new Route<>(
        operation,
        call -> {
          try {
            return handler.handle(call);
          } catch (Failure failure) {
            throw words.apply(failure).because(failure);
          }
        });
  }
}
