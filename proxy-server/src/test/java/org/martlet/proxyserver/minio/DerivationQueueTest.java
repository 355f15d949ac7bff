package org.martlet.proxyserver.minio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.martlet.proxyserver.minio.cipher.CipherSuite;

class DerivationQueueTest {
  @Test
  void keysAreDerivedOneAtATimeOnPlatformThreads() throws Exception {
    AtomicInteger running = new AtomicInteger();
    DerivationQueue queue =
        new DerivationQueue(
            (suite, password, salt) -> {
              running.incrementAndGet();
              byte[] key = suite.key(password, salt);
              assertThat(running.getAndDecrement()).isOne();
              assertThat(Thread.currentThread().isVirtual()).isFalse();
              return key;
            });
    List<Callable<byte[]>> requests = new ArrayList<>();
    for (String account : List.of("a", "b", "c", "d", "a", "b")) {
      requests.add(
          () -> queue.of(account).key(CipherSuite.PBKDF2_AES_GCM, "password", new byte[32]));
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var key : threads.invokeAll(requests)) {
        assertThat(key.get()).hasSize(32);
      }
    }
  }
}
