package org.martlet.remote.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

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
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.DestinationHttp;

class PeerRequestTest {
  private static final String URL = "https://far.test";
  private static final String FRAME = "x-amz-martlet-message";
  private static final byte[] MESSAGE = {1, 2, 3};

  private Headers headers;
  private byte[] sent;
  private String error = "";
  private String type = PeerRequest.REPLY_TYPE;
  private final S3Writes writes =
      new S3Writes(
          new Remote(RemoteKind.MARTLET, URL, "r", RemoteAccess.s3(URL, "key", "secret")),
          new DestinationHttp(
              (server, request) -> {
                headers = request.headers();
                sent = new BlockingBody(request.body()).readAll(1 << 20);
                if (!error.isEmpty()) {
                  return Response.text(
                      400,
                      "<Error><Code>InvalidRequest</Code><Message>%s</Message></Error>"
                          .formatted(error));
                }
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
  void aDestinationNamesTheSiteToUpgrade() throws Exception {
    new PeerRequest(MESSAGE, Body.empty()).send(writes, "", "b");
    assertThat(PeerRequest.otherProtocol(headers)).isEmpty();
    String unnumbered = "3 " + "0".repeat(64);
    assertThat(PeerRequest.otherProtocol(Headers.of(FRAME, unnumbered)).orElseThrow())
        .contains("protocol 1,", "upgrade the source");
    assertThat(PeerRequest.otherProtocol(Headers.of(FRAME, "999 " + unnumbered)).orElseThrow())
        .contains("protocol 999,", "upgrade the destination");
  }

  @Test
  void aSourceWaitsForADestinationOfProtocolOneButNotAfterAnotherInvalidRequest() {
    error = FRAME + " must have the length and the SHA-256 of the message.";
    assertThat(fault().kind()).isEqualTo(SourceFault.Kind.UNAVAILABLE);
    assertThat(fault().isRejection()).isFalse();
    assertThat(fault()).hasMessageContaining("upgrade the destination");
    error = "The message is cut off.";
    assertThat(fault().kind()).isEqualTo(SourceFault.Kind.REFUSED);
  }

  private SourceFault fault() {
    return catchThrowableOfType(
        SourceFault.class, () -> new PeerRequest(MESSAGE, Body.empty()).send(writes, "", "b"));
  }

  @Test
  void thePageOfAnotherServerIsNoReply() {
    type = "text/html";
    assertThatThrownBy(() -> new PeerRequest(MESSAGE, Body.empty()).send(writes, "", "b"))
        .hasMessageContaining("not from a Martlet");
  }
}
