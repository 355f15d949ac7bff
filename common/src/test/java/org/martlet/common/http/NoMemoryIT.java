package org.martlet.common.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.server.Loopback;
import org.martlet.common.http.server.RawClient;

/// What happens on connections while there is no direct memory for buffers.
@Timeout(60)
class NoMemoryIT {
  private static final int SIZE = 300_000;

  private static final HttpHandler ECHO =
      request ->
          Bodies.readAll(request.request().body(), SIZE)
              .thenApply(bytes -> new Response(200, new Headers(), Body.of(bytes)));

  private static byte[] content() {
    byte[] content = new byte[SIZE];
    Arrays.fill(content, (byte) 'x');
    return content;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRequestWaitsForMemoryAndIsServed(boolean epoll) throws Exception {
    HttpHandler handler =
        request -> CompletableFuture.completedFuture(Response.text(200, "served\n"));
    try (Loopback loopback = epoll ? Loopback.serving(handler) : Loopback.servingOnNio(handler);
        RawClient raw = loopback.raw()) {
      loopback.memory().useUp();
      raw.send("GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n");
      Loopback.await("some attempts", () -> loopback.memory().refusals() > 3);
      loopback.memory().comeBack();

      assertThat(raw.readToEnd()).startsWith("HTTP/1.1 200 ").endsWith("served\n");
    }
  }

  @Test
  @Tag("resources")
  void aRequestThatWaitsTooLongIsAnswered503() throws Exception {
    try (Loopback loopback = Loopback.serving(ECHO);
        RawClient raw = loopback.raw()) {
      loopback.memory().useUp();
      raw.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
      assertThat(raw.readHead()).startsWith("HTTP/1.1 503 ").contains("Retry-After: ");
      loopback.memory().comeBack();
    }
  }

  @Test
  @Tag("resources")
  void anUploadThatWaitsTooLongIsAnswered503() throws Exception {
    try (Loopback loopback = Loopback.serving(ECHO);
        RawClient raw = loopback.raw()) {
      raw.send("PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: " + SIZE + "\r\n\r\nxxx");
      Loopback.await("the request", () -> loopback.server().activeRequests() == 1);
      loopback.memory().useUp();
      raw.send(content());
      assertThat(raw.readHead()).startsWith("HTTP/1.1 503 ");
      loopback.memory().comeBack();
    }
  }

  @Test
  void aCallAndItsBodiesWaitForMemory() throws Exception {
    try (Loopback loopback = Loopback.serving(ECHO)) {
      byte[] content = content();
      loopback.memory().useUp();
      CompletableFuture<Response> answer =
          loopback.send(new Request("PUT", "/", new Headers(), Body.of(content))).response();
      Loopback.await("some attempts", () -> loopback.memory().refusals() > 3);
      assertThat(answer).isNotDone();
      loopback.memory().comeBack();

      assertThat(Loopback.read(Loopback.get(answer).body())).isEqualTo(content);
    }
  }

  @Test
  void aCallThatCannotBeSentFails() throws Exception {
    try (Loopback loopback = Loopback.serving(ECHO)) {
      Body broken =
          new Body() {
            @Override
            public long length() {
              throw new IllegalStateException("as told");
            }

            @Override
            public Headers trailers() {
              return new Headers();
            }

            @Override
            public CompletableFuture<Chunk> next() {
              return CompletableFuture.completedFuture(Chunk.END);
            }

            @Override
            public void close() {}
          };
      Request request = new Request("PUT", "/", new Headers(), broken);

      HttpFault fault = Loopback.faultOf(loopback.send(request).response());
      assertThat(fault.kind()).isEqualTo(HttpFault.Kind.ABORTED);
      Loopback.await("the connection is gone", () -> loopback.client().connections() == 0);
    }
  }

  @Test
  void whatAClientSentBeforeItClosedItsSideIsReadAsItIsWanted() throws Exception {
    CompletableFuture<ServerRequest> came = new CompletableFuture<>();
    CompletableFuture<Response> answer = new CompletableFuture<>();
    HttpHandler handler =
        request -> {
          came.complete(request);
          return answer;
        };
    try (Loopback loopback = Loopback.serving(handler);
        RawClient raw = loopback.raw()) {
      raw.send("PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: " + SIZE + "\r\n\r\n");
      raw.send(content()).shutdownOutput();
      assertThat(Loopback.read(Loopback.get(came).request().body())).isEqualTo(content());
      answer.complete(Response.text(200, "whole\n"));

      assertThat(raw.readToEnd()).startsWith("HTTP/1.1 200 ");
    }
  }
}
