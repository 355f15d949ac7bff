package org.martlet.containerserver.server.peer;

import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.containerserver.server.device.ListingFormat;
import org.martlet.containerserver.server.device.ListingMemory;

/// The forms of answers to other replicas.
final class PeerAnswers {
  private PeerAnswers() {}

  static Headers binary() {
    return Headers.of("Content-Type", "application/octet-stream");
  }

  /// A binary answer, whose memory stays reserved until it is sent.
  static Response binary(Headers headers, byte[] bytes, ListingMemory memory) {
    try (ListingMemory.Share share = memory.share()) {
      return new Response(200, headers, share.body(bytes));
    }
  }

  static Response json(Object message) {
    return new Response(
        200,
        Headers.of("Content-Type", ListingFormat.JSON.contentType()),
        Body.of(Json.bytes(message)));
  }
}
