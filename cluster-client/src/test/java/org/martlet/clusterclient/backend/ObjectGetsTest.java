package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BlockSums;

class ObjectGetsTest {
  private static final int BLOCK = BlockSums.BLOCK_BYTES;
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final int RUNS = 200;

  private static final PeerKey NO_KEY =
      new PeerKey() {
        @Override
        public void sign(Endpoint to, Request request) {}

        @Override
        public byte[] prove(String host, String challenge) {
          return new byte[0];
        }

        @Override
        public boolean accepts(String host, String challenge, byte[] proof) {
          return true;
        }
      };

  private final Random random = new Random(33);
  private final List<Request> requests = new ArrayList<>();
  private final ByteArrayOutputStream passedOn = new ByteArrayOutputStream();

  @Test
  void aWholeBodyIsPassedOnHoweverItArrives() {
    for (int run = 0; run < RUNS; run++) {
      byte[] body = anyBody();
      Response response = get(200, sumsOf(body), body, body.length);

      read(response.body());

      assertThat(Arrays.mismatch(passedOn.toByteArray(), body)).isEqualTo(-1);
      assertThat(response.headers().contains(BackendHeaders.BLOCK_SUMS)).isFalse();
      assertThat(requests).hasSize(1);
    }
  }

  @Test
  void noByteOfADamagedBlockIsPassedOnAndItsDeviceIsMadeToLookAtIt() {
    for (int run = 0; run < RUNS; run++) {
      byte[] body = anyBody();
      long first = (long) BLOCK * random.nextInt(3);
      long end = first + body.length;
      Headers headers =
          sumsOf(body).set("Content-Range", "bytes " + first + "-" + (end - 1) + "/" + end);
      int bad = random.nextInt(body.length);
      body[bad] = (byte) ~body[bad];
      Body got = get(206, headers, body, body.length).body();

      assertThatThrownBy(() -> read(got)).hasCauseInstanceOf(HttpFault.class);

      int block = bad / BLOCK * BLOCK;
      assertThat(passedOn.size()).isLessThanOrEqualTo(block);
      Headers again = requests.getLast().headers();
      assertThat(again.get("Range")).isEqualTo("bytes=" + (first + block) + "-" + (first + block));
      assertThat(again.contains(BackendHeaders.VERIFIES)).isFalse();
    }
  }

  @Test
  void aBodyThatEndsEarlyFailsAtItsLastWholeBlock() {
    byte[] body = new byte[3 * BLOCK];
    Body got = get(200, sumsOf(body), body, 2 * BLOCK - 1).body();

    assertThatThrownBy(() -> read(got)).hasCauseInstanceOf(HttpFault.class);
    assertThat(passedOn.size()).isLessThanOrEqualTo(BLOCK);
  }

  @Test
  void changedChecksumsNeverPassForGood() {
    for (int run = 0; run < RUNS; run++) {
      byte[] body = anyBody();
      StringBuilder sums = new StringBuilder(sumsOf(body).getOr(BackendHeaders.BLOCK_SUMS, ""));
      switch (random.nextInt(3)) {
        case 0 -> sums.insert(0, (char) ('!' + random.nextInt(90)));
        case 1 -> sums.setLength(random.nextInt(sums.length() - 3));
        default -> sums.setCharAt(0, sums.charAt(0) == 'A' ? 'B' : 'A');
      }
      Headers headers = Headers.of(BackendHeaders.BLOCK_SUMS, sums.toString());

      assertThatThrownBy(() -> read(get(200, headers, body, body.length).body()), "%s", sums)
          .isInstanceOf(CompletionException.class)
          .hasCauseInstanceOf(HttpFault.class);
    }
  }

  private byte[] anyBody() {
    int rest = random.nextBoolean() ? BLOCK : 1 + random.nextInt(BLOCK);
    byte[] body = new byte[BLOCK * random.nextInt(5) + rest];
    random.nextBytes(body);
    return body;
  }

  private static Headers sumsOf(byte[] body) {
    List<Integer> sums = new ArrayList<>();
    for (int at = 0; at < body.length; at += BLOCK) {
      CRC32C crc = new CRC32C();
      crc.update(body, at, Math.min(BLOCK, body.length - at));
      sums.add((int) crc.getValue());
    }
    return Headers.of(BackendHeaders.BLOCK_SUMS, BlockSums.encode(sums));
  }

  /// @param sent how many bytes of the body arrive, in pieces of any size
  private Response get(int status, Headers headers, byte[] body, int sent) {
    requests.clear();
    passedOn.reset();
    ByteBuffer left = ByteBuffer.wrap(body, 0, sent);
    Body pieces =
        Bodies.pulling(
            body.length,
            () -> {
              int size = Math.min(left.remaining(), 1 + random.nextInt(2 * BLOCK));
              Chunk piece = Chunk.of(body, left.position(), size);
              left.position(left.position() + size);
              return CompletableFuture.completedFuture(piece);
            },
            () -> {});
    AnsweringClient device =
        new AnsweringClient(
            (to, request) -> {
              requests.add(request);
              return CompletableFuture.completedFuture(
                  requests.size() == 1
                      ? new Response(status, headers, pieces)
                      : Response.empty(404));
            });
    BackendNode node =
        new BackendNode(FakeCluster.ring(3).devices().getFirst(), new PartitionId(0), false);
    return new ObjectGets(device, NO_KEY, new Timeouts(LONG, LONG, LONG))
        .send(
            node,
            ObjectPath.object("a", "c", "o"),
            Request.withoutBody("GET", "/sda/0/a/c/o", new Headers()))
        .response()
        .join();
  }

  private void read(Body body) {
    for (Chunk chunk = body.next().join(); chunk.size() > 0; chunk = body.next().join()) {
      byte[] bytes = new byte[chunk.size()];
      chunk.bytes().get(bytes);
      passedOn.writeBytes(bytes);
    }
  }
}
