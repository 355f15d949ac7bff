package org.martlet.control.where;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.operator.UserMistake;

/// Finds objects, containers and accounts for people who use the web console.
///
/// - Bound: two searches at once, because every device reads and verifies the whole object.
/// - Threads: any.
public final class Lookups {
  private static final int AT_ONCE = 2;

  /// Shorter than proxies in front of the console usually wait.
  private static final Duration PATIENCE = Duration.ofSeconds(50);

  private final Cluster cluster;
  private final Supplier<AccountNames> accounts;
  private final Semaphore free = new Semaphore(AT_ONCE);

  public Lookups(Cluster cluster, Supplier<AccountNames> accounts) {
    this.cluster = cluster;
    this.accounts = accounts;
  }

  /// The output of `martlet where --json`.
  ///
  /// @throws IllegalArgumentException if this is not a path, or can mean several
  /// @throws IOException if no device answers, or others are searching
  public WhereReport find(String name) throws IOException {
    if (!free.tryAcquire()) {
      throw new IOException("Other searches are still running. Try again in a moment.");
    }
    try (Asking asking = new Asking(cluster, PATIENCE)) {
      return new Search(cluster, asking, null).find(name, accounts.get(), null);
    } catch (UserMistake e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      free.release();
    }
  }
}
