package org.martlet.proxyserver.minio;

import com.google.common.util.concurrent.Futures;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.minio.cipher.MessageCipher;
import org.martlet.storageservice.container.SharedPlaces;

/// Derives the keys of messages one at a time, since each may take 64 MiB and a processor. Accounts
/// take turns.
///
/// - Errors: an [ApiException] if the turn does not come in time.
/// - Threads: any; blocks.
final class DerivationQueue {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final SharedPlaces places = new SharedPlaces(1, 1);
  private final MessageCipher.Derivation work;

  DerivationQueue(MessageCipher.Derivation work) {
    this.work = work;
  }

  MessageCipher.Derivation of(String account) {
    return (suite, password, salt) -> inTurn(account, () -> work.key(suite, password, salt));
  }

  private byte[] inTurn(String account, Callable<byte[]> derivation) throws InterruptedException {
    SharedPlaces.Place place =
        places
            .take(account, PATIENCE)
            .orElseThrow(
                () -> new ApiException(503, "Too many encrypted messages are waiting: try again."));
    try (place) {
      FutureTask<byte[]> key = new FutureTask<>(derivation);
      // On a virtual thread, it would hold up other requests.
      Thread.ofPlatform().daemon().name("mc-key").start(key);
      // Not interruptible: the place stays taken as long as the memory does.
      return Futures.getUnchecked(key);
    }
  }
}
