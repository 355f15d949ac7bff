package org.martlet.containerserver.server.device;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.protocol.Refused;

/// Reads whole bodies into memory, within a budget that all requests share. A device that hangs can
/// use only its own part of it.
///
/// Threads: any; does not block.
public final class BodyCollector {
  private final Semaphore budget;
  private final int maxBytes;

  /// @param budgetBytes for all bodies that are being read or used
  /// @param maxBytes the largest body
  public BodyCollector(int budgetBytes, int maxBytes) {
    this.budget = new Semaphore(budgetBytes);
    this.maxBytes = maxBytes;
  }

  /// Uses a body. Its memory stays reserved until the future completes.
  public interface Use<T> {
    CompletableFuture<T> with(byte[] body);
  }

  /// Reads a body and uses it.
  ///
  /// @param part how many bytes bodies of one kind may use
  /// @return fails with an [org.martlet.common.http.HttpFault] if the body is too large or does not
  ///     arrive
  /// @throws Refused 413 if its declared length is too large, 503 if the budget is used up
  public <T> CompletableFuture<T> collect(Body body, Semaphore part, Use<T> use) {
    if (body.length() > maxBytes) {
      throw new Refused(413, "The body is larger than " + maxBytes + " bytes");
    }
    int share = body.length() < 0 ? maxBytes : (int) body.length();
    if (!part.tryAcquire(share)) {
      throw tooMany();
    }
    if (!budget.tryAcquire(share)) {
      part.release(share);
      throw tooMany();
    }
    return Bodies.readAll(body, maxBytes)
        .thenCompose(use::with)
        .whenComplete(
            (result, failure) -> {
              budget.release(share);
              part.release(share);
            });
  }

  private static Refused tooMany() {
    return new Refused(503, "The server is busy: too many bodies in memory");
  }
}
