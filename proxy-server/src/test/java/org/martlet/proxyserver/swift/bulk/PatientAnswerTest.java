package org.martlet.proxyserver.swift.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.proxyserver.front.Requests;

class PatientAnswerTest {
  private static final BulkAnswer DONE = BulkAnswer.ofDeletion(1, 0, 200, "", List.of());
  private static final Duration LONG = Duration.ofDays(1);

  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  @Test
  void workThatIsDoneSoonIsAllThereIs() {
    AtomicInteger ended = new AtomicInteger();
    Body answer =
        PatientAnswer.to(() -> DONE, BulkForm.XML, LONG, executor, ended::incrementAndGet);
    assertThat(answer.length()).isEqualTo(-1);
    assertThat(Requests.text(answer)).isEqualTo(DONE.in(BulkForm.XML));
    answer.close();
    assertThat(ended).hasValue(1);
  }

  @Test
  void theAnswerBeginsOnlyWhenQuickWorkHasEnded() {
    Thread client = Thread.currentThread();
    AtomicInteger done = new AtomicInteger();
    Callable<BulkAnswer> work =
        () -> {
          while (client.getState() == Thread.State.RUNNABLE) {
            Thread.yield();
          }
          done.incrementAndGet();
          return DONE;
        };

    PatientAnswer.to(work, BulkForm.TEXT, LONG, executor, () -> {}).close();
    assertThat(done).hasValue(1);
    PatientAnswer.begun(work, BulkForm.TEXT, LONG, executor, () -> {}).close();
    assertThat(done).hasValue(2);
  }

  @Test
  @Tag("slow")
  void whileItTakesLongThereAreSpaces() {
    assertThat(slowly(BulkForm.JSON))
        .matches("(?s) +\r\n\r\n.*")
        .endsWith("\r\n\r\n" + DONE.in(BulkForm.JSON));
  }

  @Test
  void xmlBeginsWithItsDeclaration() {
    assertThat(slowly(BulkForm.XML))
        .matches("(?s)<[?]xml version=\"1.0\" encoding=\"UTF-8\"[?]>\n *\r\n\r\n<delete>.*");
  }

  /// Reads while the work waits for the first sign of life to be read.
  private String slowly(BulkForm form) {
    CountDownLatch seen = new CountDownLatch(1);
    Body answer =
        PatientAnswer.to(
            () -> {
              seen.await();
              return DONE;
            },
            form,
            Duration.ofNanos(1),
            executor,
            () -> {});
    Chunk first = answer.next().join();
    String begun = StandardCharsets.UTF_8.decode(first.bytes()).toString();
    seen.countDown();
    return begun + Requests.text(answer);
  }

  @Test
  void whoGoesAwayEndsTheWork() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(1);
    Body answer =
        PatientAnswer.to(
            () -> {
              begun.countDown();
              try {
                new CountDownLatch(1).await();
              } catch (InterruptedException e) {
                interrupted.countDown();
              }
              return DONE;
            },
            BulkForm.TEXT,
            Duration.ofNanos(1),
            executor,
            () -> {});
    begun.await();
    answer.close();
    interrupted.await();
    assertThat(interrupted.getCount()).isZero();
  }
}
