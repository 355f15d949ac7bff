package org.martlet.common.http.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.Loopback;
import org.martlet.common.runtime.Pipes;

class PipedChunkIT {
  private static final int PIPES = 4;

  /// More than the sockets hold.
  private final byte[] content = new byte[(40 << 20) + 123];

  private final Pipes pipes = new Pipes(PIPES);
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
  private Path file;

  @BeforeEach
  void write(@TempDir Path directory) throws IOException {
    assumeThat(Epoll.isAvailable()).as("Linux").isTrue();
    new Random(1).nextBytes(content);
    file = Files.write(directory.resolve("body"), content);
  }

  @AfterEach
  void close() {
    pipes.close();
  }

  @Test
  void aFileArrivesWholeThroughFewPipes() throws Exception {
    try (Loopback server = serving();
        Socket client = ask(server)) {
      byte[] all = client.getInputStream().readAllBytes();
      byte[] body = Arrays.copyOfRange(all, all.length - content.length, all.length);
      assertThat(Arrays.mismatch(body, content)).isEqualTo(-1);
    }
    assertThat(freePipes()).isEqualTo(PIPES);
  }

  @Test
  void aClientThatLeavesEndsTheAnswerAndKeepsNoPipe() throws Exception {
    try (Loopback server = serving()) {
      try (Socket client = ask(server)) {
        client.getInputStream().skipNBytes(2 << 20);
      }
      assertThat(Loopback.get(closed)).isTrue();
    }
    assertThat(freePipes()).isEqualTo(PIPES);
  }

  @Test
  void aFileThatIsShortOrGoneGivesNoPipeAndTakesNone() {
    assertThat(pipes.filled(file, content.length - 10, 11)).isEmpty();
    assertThat(pipes.filled(file.resolveSibling("gone"), 0, 1)).isEmpty();
    assertThat(freePipes()).isEqualTo(PIPES);
  }

  private Loopback serving() throws IOException {
    AtomicInteger position = new AtomicInteger();
    Body body =
        Bodies.pulling(
            content.length,
            () -> {
              int size = Math.min(Pipes.BYTES, content.length - position.get());
              return CompletableFuture.completedFuture(
                  size == 0
                      ? Chunk.END
                      : new PipedChunk(
                          pipes.filled(file, position.getAndAdd(size), size).orElseThrow()));
            },
            () -> closed.complete(true));
    return Loopback.serving(
        request -> CompletableFuture.completedFuture(new Response(200, new Headers(), body)));
  }

  private static Socket ask(Loopback server) throws IOException {
    Socket client = new Socket(InetAddress.getLoopbackAddress(), server.endpoint().port());
    client.setSoTimeout(20_000);
    client
        .getOutputStream()
        .write(
            "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"
                .getBytes(StandardCharsets.US_ASCII));
    return client;
  }

  private int freePipes() {
    List<Pipes.Pipe> taken = new ArrayList<>();
    for (Optional<Pipes.Pipe> pipe = pipes.filled(file, 0, 1);
        pipe.isPresent();
        pipe = pipes.filled(file, 0, 1)) {
      taken.add(pipe.get());
    }
    taken.forEach(Pipes.Pipe::release);
    return taken.size();
  }
}
