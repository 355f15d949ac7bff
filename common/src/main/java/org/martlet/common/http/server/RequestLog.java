package org.martlet.common.http.server;

import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Request;

/// Receives each accepted request when it is over, for a log.
///
/// - Threads: called on event loops, so it must not block.
@FunctionalInterface
public interface RequestLog {
  /// Ignores all requests.
  RequestLog NONE = request -> {};

  void ended(Ended request);

  /// A request with its result.
  ///
  /// @param request its body is no longer available
  /// @param client null if the connection was closed before the address was known
  /// @param status 499 if the client disconnected before the answer; 500 if the answer broke off
  /// @param whole whether the whole answer was sent, as far as the server knows
  /// @param received bytes of the request's body that were read
  /// @param sent bytes of the answer's body
  /// @param policy the storage policy's index, or negative
  /// @param took from the request's head to the end of the answer
  record Ended(
      Request request,
      @Nullable InetSocketAddress client,
      int status,
      boolean whole,
      long received,
      long sent,
      int policy,
      Duration took) {}
}
