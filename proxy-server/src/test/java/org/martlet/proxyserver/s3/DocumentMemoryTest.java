package org.martlet.proxyserver.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.storageservice.container.SharedMemory;

class DocumentMemoryTest {
  /// The longest document that fits into one sender's share.
  private static final int MOST = 1 << 17;

  private final DocumentMemory memory = new DocumentMemory(new SharedMemory(8 * MOST));

  /// Reads a document to its end, and gives this response.
  private Response send(Body document, Body answer) throws Exception {
    RequestContext request = Requests.of("POST", "/photos?delete", document);
    return memory.charging(
        request,
        S3Operation.DELETE_OBJECTS,
        "a",
        () -> {
          new BlockingBody(request.body()).readAll(Integer.MAX_VALUE);
          return new Response(200, new Headers(), answer);
        });
  }

  private static Body bytes(int length) {
    return Body.of(new byte[length]);
  }

  private void assertAllIsFree() throws Exception {
    assertThat(send(bytes(MOST), Body.empty()).status()).isEqualTo(200);
  }

  private static Body silent(long length) {
    return Bodies.pulling(length, () -> CompletableFuture.completedFuture(Chunk.END), () -> {});
  }

  @Test
  void onlyBytesThatArriveCount() throws Exception {
    assertThat(send(silent(100 * MOST), Body.empty()).status()).isEqualTo(200);
    assertThatThrownBy(() -> send(bytes(MOST + 1), Body.empty()))
        .hasMessageStartingWith("SlowDown");
    assertAllIsFree();
  }

  @Test
  void aLongResponseCountsUntilItIsRead() throws Exception {
    Response unread = send(bytes(1), bytes(3 * MOST));
    assertThatThrownBy(() -> send(bytes(1), bytes(2 * MOST))).hasMessageStartingWith("SlowDown");
    assertThat(new BlockingBody(unread.body()).readAll(3 * MOST)).hasSize(3 * MOST);
    assertAllIsFree();
  }

  @Test
  void aDocumentCountsWhileTheWorkGoesOnAfterTheResponseHasBegun() throws Exception {
    Response begun = send(bytes(MOST), silent(-1));
    assertThatThrownBy(() -> send(bytes(1), Body.empty())).hasMessageStartingWith("SlowDown");
    begun.body().close();
    assertAllIsFree();
  }
}
