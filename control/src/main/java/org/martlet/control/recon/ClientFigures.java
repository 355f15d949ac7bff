package org.martlet.control.recon;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.search.Search;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Response;

/// How many requests of clients a proxy has answered, and how fast.
///
/// @param failed requests that got a server error
/// @param reads how many reads of objects had begun to answer within so many milliseconds
/// @param writes how many successful PUTs had ended within so many milliseconds
public record ClientFigures(
    long requests, long failed, SortedMap<Long, Long> reads, SortedMap<Long, Long> writes) {
  /// A proxy without requests.
  public static final ClientFigures NONE =
      new ClientFigures(0, 0, new TreeMap<>(), new TreeMap<>());

  private static final Set<String> SERVERS = Set.of("proxy", "s3");
  private static final Set<String> RESOURCES = Set.of("account", "container", "object");

  /// The requests to the proxy of this process since its start, from its metrics.
  public static ClientFigures of(MeterRegistry registry) {
    long requests = 0;
    long failed = 0;
    for (Counter counter : registry.find("martlet.http.requests").counters()) {
      if (isOfClients(counter.getId())) {
        long count = (long) counter.count();
        requests += count;
        failed += Response.isServerError(code(counter.getId())) ? count : 0;
      }
    }
    return new ClientFigures(
        requests,
        failed,
        histogram(registry.find("martlet.http.first.byte").tag("verb", "GET")),
        histogram(
            registry.find("martlet.http.request.duration").tags("verb", "PUT", "status", "2xx")));
  }

  private static SortedMap<Long, Long> histogram(Search timers) {
    SortedMap<Long, Long> counts = new TreeMap<>();
    for (Timer timer : timers.timers()) {
      if (isOfClients(timer.getId()) && "object".equals(timer.getId().getTag("resource"))) {
        for (CountAtBucket bucket : timer.takeSnapshot().histogramCounts()) {
          counts.merge(
              (long) bucket.bucket(TimeUnit.MILLISECONDS), (long) bucket.count(), Long::sum);
        }
      }
    }
    return counts;
  }

  private static boolean isOfClients(Meter.Id id) {
    return SERVERS.contains(String.valueOf(id.getTag("server")))
        && RESOURCES.contains(String.valueOf(id.getTag("resource")));
  }

  private static int code(Meter.Id id) {
    return Integer.parseInt(String.valueOf(id.getTag("code")));
  }

  /// The requests since an earlier look at the same process.
  public ClientFigures since(ClientFigures before) {
    return new ClientFigures(
        Math.max(0, requests - before.requests),
        Math.max(0, failed - before.failed),
        difference(reads, before.reads),
        difference(writes, before.writes));
  }

  private static SortedMap<Long, Long> difference(Map<Long, Long> now, Map<Long, Long> before) {
    SortedMap<Long, Long> later = new TreeMap<>();
    now.forEach(
        (millis, count) -> later.put(millis, Math.max(0, count - before.getOrDefault(millis, 0L))));
    return later;
  }

  /// The requests to both.
  public ClientFigures and(ClientFigures other) {
    return new ClientFigures(
        requests + other.requests,
        failed + other.failed,
        sum(reads, other.reads),
        sum(writes, other.writes));
  }

  private static SortedMap<Long, Long> sum(Map<Long, Long> one, Map<Long, Long> other) {
    SortedMap<Long, Long> all = new TreeMap<>(one);
    other.forEach((millis, count) -> all.merge(millis, count, Long::sum));
    return all;
  }

  /// The milliseconds within which a share of [#reads] or [#writes] lay; null if there were none.
  public static @Nullable Long quantile(SortedMap<Long, Long> counts, double share) {
    if (counts.isEmpty()) {
      return null;
    }
    long last = counts.lastKey();
    long all = counts.getOrDefault(last, 0L);
    if (all <= 0) {
      return null;
    }
    return counts.entrySet().stream()
        .filter(limit -> limit.getValue() >= all * share)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(last);
  }
}
