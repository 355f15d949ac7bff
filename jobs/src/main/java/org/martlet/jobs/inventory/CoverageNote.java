package org.martlet.jobs.inventory;

import java.time.Duration;
import java.util.Optional;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.wiring.StorageService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the processes that write reports whether proxies encrypt all new objects. A storage node
/// need not have their configuration.
///
/// - Shape: an empty object, which exists while they do.
/// - Threads: any; blocks.
public record CoverageNote(SmallObjects states) {
  private static final Logger LOG = LoggerFactory.getLogger(CoverageNote.class);
  private static final String NAME = "encrypt-all";

  /// Storage nodes that start together with the proxy need a moment.
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

  private static final Duration PAUSE = Duration.ofSeconds(30);

  /// Has a proxy with keys keep the note right.
  ///
  /// @return stops the attempts
  public static Runnable publish(StorageService proxy) {
    if (!proxy.keys().isConfigured()) {
      return () -> {};
    }
    CoverageNote note = new CoverageNote(Reports.states(proxy));
    return Thread.startVirtualThread(() -> note.publish(proxy.keys().encryptsAll()))::interrupt;
  }

  boolean encryptsAll() throws InterruptedException {
    return states.read(NAME).isPresent();
  }

  /// Tries until the note is right, or the thread is interrupted.
  private void publish(boolean encryptsAll) {
    try {
      Thread.sleep(FIRST_PAUSE);
      while (!trySet(encryptsAll)) {
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  boolean trySet(boolean wanted) throws InterruptedException {
    try {
      boolean noted = encryptsAll();
      if (wanted && !noted) {
        states.write(NAME, new byte[0], Optional.empty());
      } else if (noted && !wanted) {
        states.delete(NAME);
      }
      return true;
    } catch (Failure failure) {
      LOG.debug("storage nodes have not yet been told which objects are encrypted", failure);
      return false;
    }
  }
}
