package org.martlet.common.http.link;

import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;

/// A message on a link. A frame does not own its chunk; those of received frames need no release.
public sealed interface Frame {
  /// The longest body of a request or an answer.
  int MAX_BODY = 64 << 10;

  /// What follows the fields.
  default Chunk body() {
    return Chunk.END;
  }

  /// The client's first frame: it knows the cluster's secret.
  record Proof(Chunk body) implements Frame {}

  /// The server's first frame: requests may come.
  record Admitted() implements Frame {}

  /// @param id differs from that of each request that is not answered yet
  record Ask(int id, String method, String target, Headers headers, Chunk body) implements Frame {}

  record Answer(int id, int status, Headers headers, Chunk body) implements Frame {}

  /// The server stops: the client should send no further request, and close when all are answered.
  record Leaving() implements Frame {}

  /// Instead of an answer: the request should be sent as HTTP.
  record UseHttp(int id) implements Frame {}
}
