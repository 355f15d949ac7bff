package org.martlet.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.server.RequestLog;
import org.martlet.common.runtime.LoggedTransaction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class RecentEventsTest {
  private final Logger logger = new LoggerContext().getLogger("a.b.C");
  private final RecentEvents recent = new RecentEvents();

  @BeforeEach
  void attach() {
    recent.start();
    logger.addAppender(recent);
    logger.setLevel(Level.INFO);
  }

  private List<String> messages() {
    return recent.all().stream().map(seen -> seen.event().message()).toList();
  }

  @Test
  void onlyWarningsAndErrorsAreKept() {
    logger.info("it starts");
    logger.warn("disk {} is slow", "d1");
    logger.error("disk {} is gone", "d1");
    assertThat(messages()).containsExactly("disk d1 is slow", "disk d1 is gone");
    assertThat(recent.all())
        .extracting(seen -> seen.event().level())
        .containsExactly("warn", "error");
  }

  @Test
  void equalOnesCountAsOneAndAreAsRecentAsTheLast() {
    logger.warn("first");
    logger.warn("second");
    logger.warn("first");
    assertThat(messages()).containsExactly("second", "first");
    assertThat(recent.all()).extracting(LogEvent.Seen::count).containsExactly(1L, 2L);
  }

  @Test
  void theirNumberAndLengthHaveABound() {
    for (int i = 0; i < 300; i++) {
      logger.warn("number {}", i);
    }
    assertThat(messages()).hasSize(200).startsWith("number 100").endsWith("number 299");
    logger.error("{}", "x".repeat(10_000), new IOException("y".repeat(10_000)));
    LogEvent last = recent.all().getLast().event();
    assertThat(last.message()).hasSize(500).endsWith("x…");
    assertThat(last.error()).hasSize(500).startsWith("java.io.IOException: yyy");
  }

  @Test
  void anErrorIsToldWithItsCauseButWithoutWrappers() {
    IOException full = new IOException("no space left");
    logger.error(
        "{} {} failed (txn: {})",
        "PUT",
        "/v1/a",
        new LoggedTransaction("tx1"),
        new CompletionException(new IllegalStateException("cannot write", full)));
    LogEvent event = recent.all().getFirst().event();
    assertThat(event.message()).isEqualTo("PUT /v1/a failed (txn: tx1)");
    assertThat(event.txn()).isEqualTo("tx1");
    assertThat(event.error())
        .isEqualTo(
            "java.lang.IllegalStateException: cannot write; cause: java.io.IOException: no space"
                + " left");
    logger.warn("without one (txn: {})", new LoggedTransaction(""));
    assertThat(recent.all().getLast().event().txn()).isNull();
  }

  @Test
  void requestsWithAServerErrorAreKeptWithoutTheirSignatures() {
    StorageAccessLog requests = new StorageAccessLog(logger, () -> false, () -> Instant.EPOCH, 1);
    for (int status : List.of(200, 404, 499, 507)) {
      requests.ended(
          new RequestLog.Ended(
              Request.withoutBody(
                  "PUT", "/d1/7/a/c/o?temp_url_sig=abc", Headers.of("X-Trans-Id", "tx" + status)),
              null,
              status,
              true,
              0,
              0,
              0,
              Duration.ZERO));
    }
    assertThat(messages()).containsExactly("answered PUT /d1/7/a/c/o?temp_url_sig=... with 507");
    assertThat(recent.all().getFirst().event().txn()).isEqualTo("tx507");
  }

  @Test
  void asJsonAnEventIsOneObject() {
    logger.warn("x");
    JsonNode event = JsonMapper.shared().valueToTree(recent.all()).get(0);
    assertThat(event.propertyNames())
        .containsExactlyInAnyOrder("time", "count", "level", "logger", "message", "error", "txn");
    assertThat(Instant.parse(event.get("time").asString())).isAfter(Instant.EPOCH);
  }
}
