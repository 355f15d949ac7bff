package org.martlet.control.capacity;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a [Series] for each storage policy as an object of the cluster. So it outlasts restarts
/// and machines, and all consoles show the same. The first console to come in an hour adds its
/// sample.
///
/// - Threads: any; blocks.
public final class CapacityHistory {
  private static final Logger LOG = LoggerFactory.getLogger(CapacityHistory.class);
  private static final int MAX_BYTES = 128 << 10;

  private final Supplier<SmallObjects> objects;
  private final Map<Integer, Series> known = new ConcurrentHashMap<>();

  /// The space of a policy now.
  public record Reading(int policy, String name, Sample sample) {}

  /// @param samples the oldest first; the last one is that of the reading
  /// @param forecast null if the history cannot be read
  public record Trend(String name, List<Sample> samples, @Nullable Forecast forecast) {}

  CapacityHistory(SmallObjects objects) {
    this(() -> objects);
  }

  private CapacityHistory(Supplier<SmallObjects> objects) {
    this.objects = objects;
  }

  /// @param cluster is first asked when the history is needed
  public static CapacityHistory in(SmallObjects.Account cluster) {
    return new CapacityHistory(() -> cluster.open("capacity", MAX_BYTES));
  }

  /// A failure leaves a gap in the history.
  public void add(Reading now) throws InterruptedException {
    try {
      StoredDocument.Snapshot<Series> stored = history(now).snapshot();
      Series series = remember(now, stored.value());
      if (!series.hasHourOf(now.sample())) {
        Series longer = series.with(now.sample());
        if (stored.replace(longer)) {
          known.put(now.policy(), longer);
        }
      }
    } catch (Failure failure) {
      LOG.info("cannot add to the history of the capacity of {}: {}", now.name(), failure.kind());
    }
  }

  /// Reads the cluster only until it has responded once; [#add] keeps the history current.
  public Trend trend(Reading now) {
    try {
      Series cached = known.get(now.policy());
      Series series = cached != null ? cached : remember(now, history(now).read());
      return new Trend(
          now.name(), series.upTo(now.sample()).samples(), Forecast.of(series, now.sample()));
    } catch (Failure failure) {
      LOG.debug("cannot read the history of the capacity of {}", now.name(), failure);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return new Trend(now.name(), List.of(now.sample()), null);
  }

  private Series remember(Reading now, Optional<Series> stored) {
    Series series = stored.orElse(Series.EMPTY);
    known.put(now.policy(), series);
    return series;
  }

  private StoredDocument<Series> history(Reading of) {
    return new StoredDocument<>(
        objects.get(), "policy-" + of.policy(), Series::read, Series::write);
  }
}
