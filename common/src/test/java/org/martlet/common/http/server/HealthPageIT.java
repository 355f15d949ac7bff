package org.martlet.common.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.Readiness;

class HealthPageIT {
  @TempDir private Path directory;

  private static Loopback serving(Readiness readiness, Optional<Path> file) throws Exception {
    HealthPage page = new HealthPage(readiness, file, Runnable::run);
    return Loopback.serving(
        page.before(
            server ->
                CompletableFuture.completedFuture(
                    Response.text(200, "behind " + server.request().rawPath()))));
  }

  private static String ask(Loopback loopback, String method, String path) throws Exception {
    Response answer = loopback.exchange(Request.withoutBody(method, path, new Headers()));
    return answer.status() + " " + new String(Loopback.read(answer.body()));
  }

  @Test
  void readinessHasReasonsAndEverythingElseIsLeftToTheServer() throws Exception {
    Readiness readiness = new Readiness();
    readiness.add(() -> Optional.of("no device is online"));
    try (Loopback loopback = serving(readiness, Optional.empty())) {
      assertThat(ask(loopback, "GET", "/ready"))
          .startsWith("503 starting")
          .endsWith("\nno device is online\n");
      assertThat(ask(loopback, "HEAD", "/ready")).isEqualTo("503 ");
      assertThat(ask(loopback, "GET", "/healthcheck")).isEqualTo("200 behind /healthcheck");
      assertThat(ask(loopback, "PUT", "/ready")).isEqualTo("200 behind /ready");
      assertThat(ask(loopback, "GET", "/ready/x")).isEqualTo("200 behind /ready/x");
    }
  }

  @Test
  void miniosLivenessWaitsOnlyForTheStart() throws Exception {
    Readiness readiness = new Readiness();
    try (Loopback loopback = serving(readiness, Optional.empty())) {
      FutureTask<String> early = new FutureTask<>(() -> ask(loopback, "GET", "/minio/health/live"));
      Thread.ofVirtual().start(early);
      assertThat(early).as("it waits for the start").failsWithin(Duration.ofMillis(500));
      assertThat(ask(loopback, "GET", "/minio/health/ready")).startsWith("503");
      readiness.started();
      assertThat(ask(loopback, "HEAD", "/minio/health/cluster")).isEqualTo("200 ");
      readiness.add(() -> Optional.of("no device is online"));
      assertThat(early.get()).isEqualTo("200 ready\n");
      assertThat(ask(loopback, "GET", "/minio/health/live")).isEqualTo("200 ready\n");
      for (String page : List.of("ready", "cluster", "cluster/read")) {
        assertThat(ask(loopback, "GET", "/minio/health/" + page)).startsWith("503");
      }
    }
  }

  @Test
  void aQueryNamesAFurtherCheckAndAnUnknownOneIsIgnored() throws Exception {
    Readiness readiness = new Readiness();
    HealthPage page = new HealthPage(readiness, Optional.empty(), Runnable::run);
    page.add("cluster", () -> CompletableFuture.completedFuture(List.of("isolated")));
    try (Loopback loopback = Loopback.serving(page.before(server -> new CompletableFuture<>()))) {
      assertThat(ask(loopback, "GET", "/ready?cluster")).startsWith("503 starting");
      readiness.started();
      assertThat(ask(loopback, "GET", "/ready?cluster")).isEqualTo("503 isolated\n");
      assertThat(ask(loopback, "GET", "/ready")).isEqualTo("200 ready\n");
      assertThat(ask(loopback, "GET", "/ready?t=1")).isEqualTo("200 ready\n");
    }
  }

  @Test
  void whereTheFileCannotBeLookedForWhatWasLastSeenCounts() throws Exception {
    Readiness readiness = new Readiness();
    readiness.started();
    Path file = Files.createFile(directory.resolve("disabled"));
    AtomicBoolean hangs = new AtomicBoolean();
    AtomicInteger held = new AtomicInteger();
    HealthPage page =
        new HealthPage(
            readiness,
            Optional.of(file),
            look -> {
              if (hangs.get()) {
                held.incrementAndGet();
              } else {
                look.run();
              }
            });
    try (Loopback loopback =
        Loopback.serving(
            page.before(server -> CompletableFuture.completedFuture(Response.text(200, "live"))))) {
      assertThat(ask(loopback, "GET", "/ready")).isEqualTo("503 DISABLED BY FILE");
      hangs.set(true);
      assertThat(ask(loopback, "GET", "/ready")).isEqualTo("503 DISABLED BY FILE");
      assertThat(ask(loopback, "GET", "/healthcheck")).isEqualTo("503 DISABLED BY FILE");
      assertThat(held).as("looks under way").hasValue(1);
    }
  }

  @Test
  void aFileTakesAServerOutOfService() throws Exception {
    Readiness readiness = new Readiness();
    readiness.started();
    Path file = directory.resolve("disabled");
    try (Loopback loopback = serving(readiness, Optional.of(file))) {
      assertThat(ask(loopback, "GET", "/ready")).isEqualTo("200 ready\n");
      assertThat(ask(loopback, "GET", "/healthcheck")).isEqualTo("200 behind /healthcheck");
      Files.createFile(file);
      assertThat(ask(loopback, "GET", "/ready")).isEqualTo("503 DISABLED BY FILE");
      assertThat(ask(loopback, "GET", "/healthcheck")).isEqualTo("503 DISABLED BY FILE");
      assertThat(ask(loopback, "GET", "/v1/a")).isEqualTo("200 behind /v1/a");
    }
  }
}
