package org.martlet.common.http.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Request;
import org.martlet.common.http.server.Loopback;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;

/// A loop gets the events of its sockets in batches, by their descriptors.
class ReusedDescriptorIT {
  private static final String NO_CONTENT = "HTTP/1.1 204 No Content\r\n\r\n";

  private final Semaphore asked = new Semaphore(0);
  private final CompletableFuture<Void> loopIsBusy = new CompletableFuture<>();
  private final CompletableFuture<Void> answered = new CompletableFuture<>();
  private final CompletableFuture<Void> hungUp = new CompletableFuture<>();
  private final CompletableFuture<Void> over = new CompletableFuture<>();

  /// As when the response of one device makes a read give up a second one, and ask further ones.
  @Test
  void aNewConnectionDoesNotGetTheEndOfOneThatWasJustClosed() throws Exception {
    try (EventLoops loops = TestLoops.start(1);
        NettyHttpClient client = new NettyHttpClient(loops, HttpClientConfig.DEFAULT);
        ScriptedServer two = ScriptedServer.running((peer, number) -> answerOrHangUp(peer));
        ScriptedServer sound =
            ScriptedServer.running(
                (peer, number) -> {
                  peer.readHead();
                  peer.send(NO_CONTENT).readToEnd();
                })) {
      HttpClient.Call first = get(client, two, "/answers");
      HttpClient.Call second = get(client, two, "/hangs-up");
      CompletableFuture<List<HttpClient.Call>> further =
          first
              .response()
              .thenApply(
                  response -> {
                    second.abort();
                    return Stream.generate(() -> get(client, sound, "/")).limit(4).toList();
                  });
      asked.acquire(2);
      loops
          .group()
          .execute(
              () -> {
                loopIsBusy.complete(null);
                hungUp.join();
              });

      for (HttpClient.Call call : Loopback.get(further)) {
        assertThat(Loopback.get(call.response()).status()).isEqualTo(204);
      }
    } finally {
      over.complete(null);
    }
  }

  private void answerOrHangUp(ScriptedServer.Peer peer) throws IOException {
    boolean answers = peer.readHead().contains("/answers");
    asked.release();
    if (answers) {
      loopIsBusy.join();
      peer.send(NO_CONTENT);
      answered.complete(null);
    } else {
      answered.join();
      peer.stopSending();
      hungUp.complete(null);
    }
    over.join();
  }

  private static HttpClient.Call get(HttpClient client, ScriptedServer server, String path) {
    return client.send(
        server.endpoint(), Request.withoutBody("GET", path, new Headers()), Loopback.PATIENT);
  }
}
