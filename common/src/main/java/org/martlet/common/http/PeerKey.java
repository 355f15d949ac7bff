package org.martlet.common.http;

/// How the servers of one cluster show each other that they belong to it: for each request, or once
/// for a link.
///
/// - Threads: any.
public interface PeerKey {
  /// Adds a signature to the request's headers.
  void sign(Endpoint to, Request request);

  /// Adds the sender's time to a request that goes over a link.
  default void date(Headers headers) {}

  /// Whether the sender's clock is as near to this one as a signature demands.
  default boolean isTimely(Headers headers) {
    return true;
  }

  /// The answer to a server's challenge.
  ///
  /// @param host the server, as the client names it
  byte[] prove(String host, String challenge);

  /// Whether a proof is good now. It stops being so when the secret is changed.
  boolean accepts(String host, String challenge, byte[] proof);
}
