package org.martlet.keymanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.keymanager.ManagerContract.fails;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.martlet.common.config.ConfigException;
import org.martlet.keymanager.KeyManagerException.Kind;

class BoundedManagerTest {
  private final AtomicInteger calls = new AtomicInteger();

  private static KeyManager over(String timeout, FetchingManager.Source source)
      throws ConfigException {
    String table = "type = 'vault'\nurl = 'https://unused.invalid'\ntoken = 't'\ntimeout = '%s'";
    return new BoundedManager(
        "corp", ManagerContract.config(table.formatted(timeout)), new FetchingManager(source));
  }

  private KeyManager failing(Kind kind, int times) throws ConfigException {
    calls.set(0);
    return over(
        "2 min",
        (key, purpose) -> {
          if (calls.incrementAndGet() <= times) {
            throw new KeyManagerException(kind, "no");
          }
          return new byte[32];
        });
  }

  @Test
  void repeatsACallWhileTheManagerIsUnavailableButNotForEver() throws Exception {
    try (KeyManager manager = failing(Kind.UNAVAILABLE, 1)) {
      assertThat(manager.wrap("key", new byte[1])).isNotEmpty();
    }
    try (KeyManager manager = failing(Kind.UNAVAILABLE, 4)) {
      fails(Kind.UNAVAILABLE, () -> manager.wrap("key", new byte[1]));
    }
  }

  @Test
  void aRefusalIsFinal() throws Exception {
    for (Kind kind : List.of(Kind.DENIED, Kind.NO_KEY)) {
      try (KeyManager manager = failing(kind, 1)) {
        fails(kind, () -> manager.wrap("key", new byte[1]));
      }
    }
  }

  @Test
  void aHungManagerHoldsNoCallerAndOnlyItsOwnThreads() throws Exception {
    CompletableFuture<byte[]> hung = new CompletableFuture<>();
    try (KeyManager manager =
        over(
            "5 ms",
            (key, purpose) -> {
              calls.incrementAndGet();
              return hung.join();
            })) {
      for (int i = 0; i < 3 * BoundedManager.RUNNING; i++) {
        assertThat(fails(Kind.UNAVAILABLE, () -> manager.wrap("key", new byte[1])))
            .contains("within 5 ms");
      }
      assertThat(calls).hasValueLessThanOrEqualTo(BoundedManager.RUNNING);
    } finally {
      hung.complete(new byte[32]);
    }
  }
}
