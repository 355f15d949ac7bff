package org.martlet.proxyserver.auth.users;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.KnownEntries;
import org.martlet.proxyserver.auth.users.UserDocument.Opened;
import org.martlet.storageservice.MemorySmallObjects;

@Timeout(20)
class LogInsTest {
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger most = new AtomicInteger();
  private final AtomicInteger searches = new AtomicInteger();

  private Optional<Opened> search(String login) {
    searches.incrementAndGet();
    return Optional.empty();
  }

  private void compare(Runnable comparison) {
    most.accumulateAndGet(running.incrementAndGet(), Math::max);
    for (int i = 0; i < 10; i++) {
      Thread.yield();
    }
    comparison.run();
    running.decrementAndGet();
  }

  @Test
  void whoeverSendsManyWrongKeysKeepsOnlyAFewProcessorsBusy() throws Exception {
    KnownEntries<Opened> users =
        new KnownEntries<>(
            this::search,
            new MemorySmallObjects(),
            AccessKeyConfig.DEFAULT,
            Runnable::run,
            Ticker.systemTicker());
    LogIns logIns =
        new LogIns(users, 2, 2, this::compare, new SplittableRandom(1), Ticker.systemTicker());
    try (ExecutorService clients = Executors.newFixedThreadPool(20)) {
      for (int i = 0; i < 40; i++) {
        String login = "a:" + i;
        clients.submit(() -> logIns.check(login, "wrong"));
        clients.submit(() -> logIns.check("x".repeat(16_000) + login, "wrong"));
      }
    }
    assertThat(searches).as("searches for names that a user can have").hasValue(40);
    assertThat(most.get()).isBetween(1, 2);
  }
}
