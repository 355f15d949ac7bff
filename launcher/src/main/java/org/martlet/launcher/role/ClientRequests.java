package org.martlet.launcher.role;

import java.util.concurrent.atomic.LongAdder;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.HttpHandler;

/// Counts the requests to a storage process for which a client waits.
/// Background work makes room for them.
///
/// - Threads: any.
final class ClientRequests {
  private final LongAdder count = new LongAdder();

  /// Returns the handler with a counter in front.
  HttpHandler counted(HttpHandler handler) {
    return server -> {
      if (Priority.of(server.request()) == Priority.CLIENT) {
        count.increment();
      }
      return handler.handle(server);
    };
  }

  /// The number of requests since the start.
  long count() {
    return count.sum();
  }
}
