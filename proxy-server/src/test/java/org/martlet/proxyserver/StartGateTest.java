package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.proxyserver.auth.operator.ClusterSignature;

class StartGateTest {
  private final AtomicBoolean isOpen = new AtomicBoolean();

  private CompletableFuture<Response> send(Duration patience, String target, String... headers) {
    var request = new Request("GET", target, Headers.of(headers), Body.empty());
    ServerRequest server =
        Reflection.newProxy(
            ServerRequest.class,
            (self, method, arguments) -> method.getName().equals("request") ? request : false);
    return new StartGate(any -> isOpen.get(), patience)
        .before(any -> CompletableFuture.completedFuture(Response.empty(isOpen.get() ? 200 : 403)))
        .handle(server);
  }

  @Test
  void aRequestWaitsUntilItOpens() {
    CompletableFuture<Response> held = send(Duration.ofMinutes(1), "/photos");
    assertThat(held).isNotDone();
    isOpen.set(true);
    assertThat(held.join().status()).isEqualTo(200);
  }

  @Test
  void oneThatHasWaitedForLongIsToldToComeAgain() {
    Response response = send(Duration.ofMillis(100), "/photos").join();
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.headers().contains("Retry-After")).isTrue();
  }

  @Test
  void theServersOwnRequestsPass() {
    assertThat(send(Duration.ofMinutes(1), "/api/v1/users", ClusterSignature.HEADER, "-")).isDone();
    assertThat(send(Duration.ofMinutes(1), "/healthcheck")).isDone();
  }
}
