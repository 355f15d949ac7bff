package org.martlet.storageservice.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.martlet.remote.MemorySource;
import org.martlet.remote.Source;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ImportFailure;

class SourceCallsTest {
  private static final BucketImport DEAD = MergedListingTest.from("dead");

  private final CompletableFuture<String> response = new CompletableFuture<>();

  private static SourceCalls calls(int places, Duration patience) {
    return new SourceCalls(remote -> new MemorySource(Source.Api.S3), places, patience);
  }

  @Test
  void aSilentSourceTakesOnlyItsOwnPlaces() throws Exception {
    SourceCalls calls = calls(1, Duration.ofSeconds(10));
    CountDownLatch asked = new CountDownLatch(1);
    Thread.startVirtualThread(
        new FutureTask<>(
            () ->
                calls.ask(
                    DEAD,
                    source -> {
                      asked.countDown();
                      return response.join();
                    })));
    asked.await();
    assertThatThrownBy(() -> calls.ask(DEAD, Source::api))
        .hasMessageContaining("too many requests");
    assertThat(calls.ask(MergedListingTest.from("other"), Source::api)).isEqualTo(Source.Api.S3);
    response.complete("");
  }

  @Test
  void aLateResultIsHandedOverToBeClosed() throws Exception {
    CompletableFuture<String> closed = new CompletableFuture<>();
    assertThatThrownBy(
            () ->
                calls(1, Duration.ofMillis(1))
                    .ask(DEAD, source -> response.join(), closed::complete))
        .hasMessageContaining("slow");
    response.complete("body");
    assertThat(closed.get()).isEqualTo("body");
  }

  @Test
  void aLongCopyGoesOnAndIsNotBegunAgain() {
    SourceCalls calls = calls(9, Duration.ofMillis(20));
    AtomicInteger begun = new AtomicInteger();
    CompletableFuture<String> ended = new CompletableFuture<>();
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(
              () ->
                  calls.share(
                      DEAD,
                      "name",
                      source -> ended.complete(begun.incrementAndGet() + response.join())))
          .matches(failure -> ((ImportFailure) failure).isDelay());
    }
    response.complete(" copy");
    assertThat(ended.join()).isEqualTo("1 copy");
    assertThat(begun).hasValue(1);
  }
}
