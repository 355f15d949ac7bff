package org.martlet.clusterclient.object;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ServerTime;

/// Knows how far the monotonic clocks of servers have come at least. A response may have waited on
/// its way, so the best one of each server counts.
///
/// - Threads: any.
final class ServerClocks {
  private static final int MAX_SERVERS = 10_000;

  /// The clock of a suspended machine stands still.
  private static final long KEPT = Duration.ofSeconds(30).toNanos();

  private final Ticker clock;
  private final Cache<Long, Reading> best =
      CacheBuilder.newBuilder().maximumSize(MAX_SERVERS).build();

  private record Reading(ServerTime told, long received) {
    /// As for leases, the other clock may be one percent slower.
    ServerTime at(long now) {
      return told.plusNanos((now - received) / 100 * 99);
    }
  }

  ServerClocks(Ticker clock) {
    this.clock = clock;
  }

  /// Learns from responses, and returns the present time of their servers.
  @CanIgnoreReturnValue
  List<ServerTime> now(List<BackendAnswer> answers) {
    long now = clock.read();
    Map<Long, ServerTime> times = new HashMap<>();
    for (BackendAnswer answer : answers) {
      for (ServerTime told : ServerTime.in(answer.headers(), BackendHeaders.SERVER_TIME)) {
        Reading reading =
            best.asMap()
                .merge(
                    told.server(),
                    new Reading(told, now),
                    (old, fresh) ->
                        old.at(now).isBefore(told) || now - old.received > KEPT ? fresh : old);
        times.put(told.server(), reading.at(now));
      }
    }
    return List.copyOf(times.values());
  }
}
