package org.martlet.cli.bench;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Runs numbered clients side by side.
final class Clients {
  interface Work {
    void of(int client) throws IOException;
  }

  private Clients() {}

  /// Returns, or throws the first failure, when all have ended.
  static void run(int count, Work work) throws IOException {
    List<Future<?>> clients = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < count; i++) {
        int client = i;
        clients.add(
            threads.submit(
                () -> {
                  work.of(client);
                  return client;
                }));
      }
    }
    for (Future<?> client : clients) {
      if (client.state() == Future.State.FAILED) {
        Throwables.throwIfInstanceOf(client.exceptionNow(), IOException.class);
        throw new IllegalStateException(client.exceptionNow());
      }
    }
  }
}
