package org.martlet.control.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditEntry.Kind;
import org.martlet.common.event.Webhook;
import org.martlet.common.runtime.Waiting;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ProcessAuditTest {
  private final MeterRegistry meters = new SimpleMeterRegistry();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final AuditSink keeping =
      (kind, batch) -> lines.addAll(new String(batch, UTF_8).lines().toList());

  private ProcessAudit audit(Map<String, AuditSink> sinks) {
    return new ProcessAudit(
        sinks, 4096, new UUID(0, 7), InstantSource.fixed(Instant.EPOCH), meters);
  }

  private List<JsonNode> of(Kind kind) {
    return lines.stream()
        .map(JsonMapper.shared()::readTree)
        .filter(entry -> entry.path("kind").asString().equals(kind.text()))
        .toList();
  }

  private long lost(Kind kind) {
    return (long)
        meters.get("martlet.audit.log.lost").tag("kind", kind.text()).functionCounter().count();
  }

  @Test
  void theShapeOfAnEntryStays() {
    try (ProcessAudit audit = audit(Map.of("files", keeping))) {
      AuditEntry entry =
          AuditEntry.change("user:Create", "").detail("groups", ".admin").answered(201);
      Stream.of(AuditEntry.Field.values()).forEach(field -> entry.set(field, "x"));
      audit.record(entry);
    }

    assertThat(lines.getFirst().replaceFirst("\"host\":\"[^\"]+\"", "\"host\":\"h\""))
        .isEqualTo(
            """
            {"time":"1970-01-01T00:00:00.000Z","kind":"change","outcome":"done","actions":["user:Create"],\
            "resource":"x","user":"x","provider":"x","key":"x","claimed":"x","reason":"x","client":"x",\
            "api":"x","method":"x","target":"x","txn":"x","status":201,"details":{"groups":".admin"},\
            "host":"h","process":"00000000-0000-0000-0000-000000000007","seq":1}""");
  }

  @Test
  void noNameEndsALineOrMakesALongOne() {
    try (ProcessAudit audit = audit(Map.of("files", keeping))) {
      audit.record(
          new AuditEntry(Kind.REFUSAL)
              .set(AuditEntry.Field.CLAIMED, "\"}\r\n\ud83d{".repeat(9999))
              .answered(429));
    }

    assertThat(lines).singleElement().asString().hasSizeLessThan(1000);
    assertThat(of(Kind.REFUSAL).getFirst().path("claimed").asString()).startsWith("\"}\r\n");
  }

  @Test
  void whileASinkFailsAFloodOfRefusalsPushesOutNoChangeAndItsLossIsNoted() {
    AtomicBoolean isFull = new AtomicBoolean(true);
    AuditSink disk =
        (kind, batch) -> {
          if (isFull.get()) {
            throw new IOException("No space left on device");
          }
          keeping.write(kind, batch);
        };
    try (ProcessAudit audit = audit(Map.of("files", disk))) {
      audit.record(AuditEntry.change("user:Create", "before"));
      for (int i = 0; i < 1000; i++) {
        audit.record(new AuditEntry(Kind.CHANGE).answered(403));
      }
      audit.record(AuditEntry.change("user:Create", "after"));
      Gauge failing = meters.get("martlet.audit.log.failing").gauge();
      Waiting.await("a failure", () -> failing.value() == 1);
      isFull.set(false);
      Waiting.await(
          "the note", () -> lines.toString().contains("audit:Lost") && failing.value() == 0);

      assertThat(of(Kind.CHANGE))
          .extracting(entry -> entry.path("resource").asString())
          .containsExactly("before", "after");
      List<JsonNode> refusals = of(Kind.REFUSAL);
      assertThat(lost(Kind.REFUSAL)).isEqualTo(1000 - (refusals.size() - 1)).isGreaterThan(900);
      assertThat(refusals.getLast().at("/details/entries").asString())
          .isEqualTo("" + lost(Kind.REFUSAL));
      assertThat(lost(Kind.CHANGE)).isZero();
    }
  }

  @Test
  void aReceiverThatHangsHoldsUpNeitherCallersNorFiles() {
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    AuditSink hanging =
        (kind, batch) -> {
          entered.complete(null);
          released.join();
        };
    try (ProcessAudit audit = audit(Map.of("files", keeping, "receiver", hanging))) {
      audit.record(AuditEntry.change("user:Create", "one"));
      entered.join();
      audit.record(AuditEntry.change("user:Create", "two"));
      Waiting.await("both lines", () -> lines.size() == 2);
      released.complete(null);
    }
  }

  @Test
  void aRejectedEntryCountsOnceAlsoIfItsNoteIsRejected() {
    AtomicInteger attempts = new AtomicInteger();
    Webhook receiver =
        batch -> {
          if (attempts.incrementAndGet() <= 2) {
            throw new Webhook.Refusal(true, "it answers 400");
          }
          lines.add(new String(batch, UTF_8));
        };
    try (ProcessAudit audit = audit(Map.of("receiver", AuditSink.of(receiver)))) {
      audit.record(AuditEntry.change("user:Create", "one"));
      Waiting.await("the note", () -> !lines.isEmpty());

      assertThat(lines).singleElement().asString().contains("audit:Lost", "\"entries\":\"1\"");
      assertThat(lost(Kind.CHANGE)).isEqualTo(1);
    }
  }
}
