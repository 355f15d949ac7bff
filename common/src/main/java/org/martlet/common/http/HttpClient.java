package org.martlet.common.http;

import java.util.concurrent.CompletableFuture;

/// Sends requests to servers, over pooled keep-alive connections or within the process.
///
/// - Errors: futures fail with [HttpFault]. If a *reused* connection turns out to be closed before
///   any byte of the answer arrived, the client repeats the request once, unless its body is not in
///   memory.
/// - Threads: any; nothing here blocks. Futures complete on event loops and on threads of local
///   servers, so their callbacks must not block.
public interface HttpClient extends AutoCloseable {
  /// Sends a request and its whole body.
  Call send(Endpoint to, Request request, Timeouts timeouts);

  /// Sends a request to a server of the cluster, with an answer that is probably short. It shares a
  /// link with others if it can; otherwise it is signed and sent like any other.
  ///
  /// It may reach the server twice: if the link breaks, or the answer is long after all.
  default Call exchange(Endpoint to, Request request, Timeouts timeouts, PeerKey key) {
    key.sign(to, request);
    return send(to, request, timeouts);
  }

  /// Sends a request's head with `Expect: 100-continue`, and waits before the body. The body is
  /// pulled only after [Upload#proceed].
  Upload open(Endpoint to, Request request, Timeouts timeouts);

  /// Whether a connection to the server is open, or none is needed.
  default boolean isConnected(Endpoint to) {
    return true;
  }

  /// Whether the server is in this process, so that its bytes cross no network.
  default boolean isLocal(Endpoint to) {
    return false;
  }

  @Override
  void close();

  /// A running request.
  interface Call {
    /// The answer; the caller must read its body.
    CompletableFuture<Response> response();

    /// Gives up, and closes the connection. The response fails with [HttpFault.Kind#ABORTED] if it
    /// has not arrived. Does nothing after the answer was read.
    void abort();
  }

  /// A request whose body waits for the server's consent.
  interface Upload extends Call {
    /// True if the server sent `100 Continue`; false if it sent a final answer instead, which is
    /// then in [#response].
    CompletableFuture<Boolean> consent();

    /// The headers of `100 Continue`; empty before.
    Headers continueHeaders();

    /// Starts to pull and send the body; call this once, after consent.
    void proceed();
  }
}
