package org.martlet.remote.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.remote.Remote;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.wire.DestinationHttp;

class PeerRequestTest {
  private static final String URL = "https://far.test";
  private static final byte[] MESSAGE = {1, 2, 3};

  private Headers headers;
  private byte[] sent;
  private String type = PeerRequest.REPLY_TYPE;
  private final S3Writes writes =
      new S3Writes(
          new Remote(RemoteKind.MARTLET, URL, "r", RemoteAccess.s3(URL, "key", "secret")),
          new DestinationHttp(
              (server, request) -> {
                headers = request.headers();
                sent = new BlockingBody(request.body()).readAll(1 << 20);
                return new Response(200, Headers.of("Content-Type", type), Body.empty());
              }),
          InstantSource.system());

  @Test
  void messageAndBodyArriveWhereverChunksEnd() throws Exception {
    for (int size : List.of(0, 2, 100_000)) {
      byte[] body = new byte[size];
      new Random(size).nextBytes(body);
      new PeerRequest(MESSAGE, Body.of(body)).send(writes, "", "b");
      for (int cut = 0; cut <= Math.min(5, sent.length); cut++) {
        PeerRequest got =
            PeerRequest.receive(
                headers,
                Bodies.joined(
                    List.of(
                        ByteBuffer.wrap(sent, 0, cut),
                        ByteBuffer.wrap(sent, cut, sent.length - cut))));
        assertThat(got.message()).isEqualTo(MESSAGE);
        assertThat(got.body().length()).isEqualTo(size);
        assertThat(new BlockingBody(got.body()).readAll(size)).isEqualTo(body);
      }
    }
    sent[1]++;
    assertThat(headers.get("Authorization")).contains("x-amz-martlet-message");
    assertThatThrownBy(() -> PeerRequest.receive(headers, Body.of(sent)))
        .hasMessageContaining("another SHA-256");
  }

  @Test
  void aBodyThatFailsHereIsNoFaultOfTheDestination() {
    Body broken =
        Bodies.pulling(
            100_000,
            () -> CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CLOSED, "gone")),
            () -> {});
    assertThatThrownBy(() -> new PeerRequest(MESSAGE, broken).send(writes, "", "b"))
        .isInstanceOf(HttpFault.class);
  }

  @Test
  void thePageOfAnotherServerIsNoReply() {
    type = "text/html";
    assertThatThrownBy(() -> new PeerRequest(MESSAGE, Body.empty()).send(writes, "", "b"))
        .hasMessageContaining("not from a Martlet");
  }
}
