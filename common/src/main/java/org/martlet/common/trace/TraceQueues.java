package org.martlet.common.trace;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/// The requests of one proxy that wait for those who trace. A trace begins with its first poll, and
/// ends when nobody has polled it for a [#LEASE].
///
/// - Bounds: [#MAX_TRACES] with [#MAX_BYTES] each. A full queue counts what it drops.
/// - Threads: any; no request waits for a reader.
public final class TraceQueues {
  public static final int MAX_BYTES = 1 << 20;
  static final int MAX_TRACES = 16;
  static final Duration LEASE = Duration.ofSeconds(30);

  /// Why a poll gets nothing.
  public static final String BUSY =
      "it runs %s traces already; each ends %s seconds after its last poll"
          .formatted(MAX_TRACES, LEASE.toSeconds());

  /// @param isNew whether the trace begins only now on this proxy
  /// @param dropped since the last poll
  public record Batch(boolean isNew, long dropped, List<TracedRequest> requests) {}

  private static final class Pending {
    private final Queue<TracedRequest> requests = new ArrayDeque<>();
    private int bytes;
    private long dropped;
    private long polled;

    void add(TracedRequest request, int weight) {
      if (bytes + weight > MAX_BYTES) {
        dropped++;
      } else {
        requests.add(request);
        bytes += weight;
      }
    }

    Batch take(boolean isNew, int most) {
      List<TracedRequest> taken = new ArrayList<>();
      int rest = Math.max(0, bytes - most);
      while (bytes > rest) {
        taken.add(requests.remove());
        bytes -= taken.getLast().weight();
      }
      Batch batch = new Batch(isNew, dropped, taken);
      dropped = 0;
      return batch;
    }
  }

  private final Ticker ticker;
  private final Map<TraceQuery, Pending> traces = new HashMap<>();
  private volatile boolean isOn;

  public TraceQueues(Ticker ticker) {
    this.ticker = ticker;
  }

  /// Whether anybody may want requests; takes no lock.
  public boolean isOn() {
    return isOn;
  }

  public synchronized void add(TracedRequest request) {
    expire();
    traces.forEach(
        (query, pending) -> {
          if (query.takes(request)) {
            pending.add(request, request.weight());
          }
        });
  }

  /// Takes the oldest requests of a trace.
  ///
  /// @param bytes about how much to take; at least 1
  /// @return empty if there are too many other traces
  public synchronized Optional<Batch> poll(TraceQuery query, int bytes) {
    expire();
    boolean isNew = !traces.containsKey(query);
    if (isNew && traces.size() == MAX_TRACES) {
      return Optional.empty();
    }
    Pending pending = traces.computeIfAbsent(query, first -> new Pending());
    pending.polled = ticker.read();
    isOn = true;
    return Optional.of(pending.take(isNew, bytes));
  }

  private void expire() {
    long now = ticker.read();
    traces.values().removeIf(pending -> now - pending.polled > LEASE.toNanos());
    isOn = !traces.isEmpty();
  }
}
