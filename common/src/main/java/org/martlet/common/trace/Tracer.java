package org.martlet.common.trace;

import java.util.List;

/// Polls a trace on the proxies of a cluster.
///
/// - Threads: any; blocks.
@FunctionalInterface
public interface Tracer {
  /// @param requests those that have ended since the last poll, the oldest first
  record TracePoll(String id, List<TracedRequest> requests, List<TracedProxy> proxies) {}

  /// @param began whether it traces only from now on
  /// @param dropped how many requests found its queue full since the last poll
  /// @param fault why its requests are missing; empty if it has answered
  record TracedProxy(String server, boolean began, long dropped, String fault) {}

  TracePoll poll(TraceQuery query) throws InterruptedException;
}
