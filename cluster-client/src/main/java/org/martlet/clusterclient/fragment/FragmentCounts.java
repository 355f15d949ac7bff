package org.martlet.clusterclient.fragment;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/// Counts what happens to uploads and reads of fragments. Thread-safe.
public final class FragmentCounts {
  /// What is counted.
  public enum Event {
    /// An upload has stored all fragments on their primaries.
    WRITE_COMPLETE,
    /// An upload has succeeded, and left work for the repair.
    WRITE_DEGRADED,
    /// A body was stored with its record for now.
    WRITE_DEFERRED,
    /// An upload has lost too many devices on its way.
    WRITE_FAILED,
    /// A read has needed data fragments only.
    READ_DIRECT,
    READ_DECODED,
    /// A read has found too few fragments, or a wrong checksum.
    READ_FAILED
  }

  private final Map<Event, LongAdder> counts = new EnumMap<>(Event.class);

  public FragmentCounts() {
    for (Event event : Event.values()) {
      counts.put(event, new LongAdder());
    }
  }

  public void add(Event event) {
    counter(event).increment();
  }

  public long of(Event event) {
    return counter(event).sum();
  }

  private LongAdder counter(Event event) {
    return Objects.requireNonNull(counts.get(event));
  }
}
