package org.martlet.clusterclient.backend;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.ContentRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.link.Frame;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Selection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the GET of an object to one device: over the link if its body is probably short, and
/// otherwise so that the device need not copy it.
///
/// - Threads: any; nothing here blocks.
final class ObjectGets {
  private static final Logger LOG = LoggerFactory.getLogger(ObjectGets.class);

  private final HttpClient http;
  private final PeerKey key;
  private final Timeouts timeouts;
  private final LongBodies longBodies = new LongBodies();

  ObjectGets(HttpClient http, PeerKey key, Timeouts timeouts) {
    this.http = http;
    this.key = key;
    this.timeouts = timeouts;
  }

  private record Verified(HttpClient.Call sent, CompletableFuture<Response> response)
      implements HttpClient.Call {
    @Override
    public void abort() {
      sent.abort();
    }
  }

  HttpClient.Call send(BackendNode node, ObjectPath object, Request get) {
    return send(node, get, longBodies.areLikely(object), length -> longBodies.note(object, length));
  }

  /// The same for a body whose length is known.
  HttpClient.Call send(BackendNode node, Request get, long length) {
    return send(node, get, length > Frame.MAX_BODY, known -> {});
  }

  private HttpClient.Call send(BackendNode node, Request get, boolean isLong, LongConsumer length) {
    get.headers().set(BackendHeaders.VERIFIES, "true");
    HttpClient.Call sent =
        isLong ? sendSigned(node, get) : http.exchange(node.endpoint(), get, timeouts, key);
    return new Verified(
        sent,
        sent.response()
            .thenCompose(
                response -> {
                  length.accept(response.body().length());
                  return VerifiedBody.of(response, at -> report(node, get, response, at));
                }));
  }

  private HttpClient.Call sendSigned(BackendNode node, Request get) {
    key.sign(node.endpoint(), get);
    return http.send(node.endpoint(), get, timeouts);
  }

  /// Asks for a byte of the block, which the device verifies itself. If the damage is on its disk
  /// and not in the network, it moves the replica to quarantine, and asks for a repair.
  ///
  /// @param offset in the response's body
  @SuppressWarnings("FutureReturnValueIgnored") // the audit finds what this does not
  private void report(BackendNode node, Request get, Response response, long offset) {
    long at =
        offset
            + ContentRange.parse(response.headers().get("Content-Range"))
                .map(ContentRange::first)
                .orElse(0L);
    LOG.warn("{} has sent a damaged block at byte {} of {}", node.key(), at, get.rawPath());
    Headers headers = Selection.ofStoredBytes(get.headers(), "bytes=" + at + "-" + at);
    headers.remove(BackendHeaders.VERIFIES);
    sendSigned(node, Request.withoutBody("GET", get.target(), headers))
        .response()
        .thenCompose(answer -> Bodies.readAll(answer.body(), 1));
  }
}
