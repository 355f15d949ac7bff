package org.martlet.common.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.Loopback;
import org.martlet.common.protocol.BackendSignature;

class PacedLinkIT {
  private static final int MIB = 1 << 20;

  @Test
  void repairPaysTheLinkForBothDirections() throws Exception {
    AtomicLong nanos = new AtomicLong();
    Budget link =
        new Budget(
            MIB,
            0,
            () -> 1,
            () -> Instant.EPOCH.plusNanos(nanos.get()),
            pause -> nanos.addAndGet(pause.toNanos()));
    try (Loopback echo =
        Loopback.serving(
            server ->
                Bodies.readAll(server.request().body(), 4 * MIB)
                    .thenApply(bytes -> new Response(200, new Headers(), Body.of(bytes))))) {
      CallEnvironment wire =
          new CallEnvironment(
              echo.client(),
              BackendSignature.none(InstantSource.system()),
              Loopback.PATIENT,
              Budget.unlimited());
      DeviceCalls far = new DeviceCalls(wire.over(link), echo.endpoint(), "d1").at(Priority.REPAIR);

      assertThat(far.post("/echo", new byte[3 * MIB], 4 * MIB, DeviceCalls.Answer::body))
          .hasSize(3 * MIB);
    }
    assertThat(Duration.ofNanos(nanos.get()))
        .isBetween(Duration.ofSeconds(5), Duration.ofSeconds(6));
  }
}
