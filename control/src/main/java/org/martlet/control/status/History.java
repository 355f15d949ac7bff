package org.martlet.control.status;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.control.capacity.CapacityHistory;
import org.martlet.control.capacity.Sample;

/// What has happened lately: figures by the minute, and events.
///
/// - Bound: 24 hours, and 1,000 events. After a restart of the process, it is empty.
/// - Threads: one at a time.
public final class History {
  private static final int MINUTES = 24 * 60;
  private static final int EVENTS = 1000;

  private Instant began = Instant.EPOCH;
  private final Deque<Minute> minutes = new ArrayDeque<>();
  private final Deque<Events.Event> events = new ArrayDeque<>();
  private @Nullable ClusterStatus last;
  private boolean silent;

  private List<Traffic.OfProxy> proxies = List.of();

  private record Minute(Instant time, Traffic.Since traffic, @Nullable Long free) {}

  /// The form for the console: equal places in the lists belong to the same minute.
  ///
  /// @param since when this history begins
  /// @param events the latest first
  /// @param times in seconds since 1970
  /// @param requests of clients to all proxies that are known
  /// @param failed those that got a server error
  /// @param readMillis within this time, 99 of 100 reads had begun to answer
  /// @param writeMillis within this time, 99 of 100 writes had ended
  /// @param freeBytes space for clients, of the policy that is full first
  /// @param proxies with their requests in the last minute
  /// @param capacity of each policy, over a longer time
  public record Lately(
      String since,
      List<Events.Event> events,
      List<Long> times,
      List<Long> requests,
      List<Long> failed,
      List<@Nullable Long> readMillis,
      List<@Nullable Long> readMedianMillis,
      List<@Nullable Long> writeMillis,
      List<@Nullable Long> writeMedianMillis,
      List<@Nullable Long> freeBytes,
      List<Traffic.OfProxy> proxies,
      List<CapacityHistory.Trend> capacity) {}

  void begin(Instant now) {
    began = now;
  }

  /// Notes the events since the last look.
  void looked(ClusterStatus status) {
    if (last != null) {
      Events.between(last, status).forEach(this::add);
    }
    if (silent) {
      add(new Events.Event(status.time(), "cluster", "storage servers answer again"));
    }
    last = status;
    silent = false;
  }

  /// Notes that no server answers.
  void silent(Instant now) {
    if (!silent) {
      String time = now.truncatedTo(ChronoUnit.MILLIS).toString();
      add(new Events.Event(time, "cluster", "no storage server answers"));
    }
    silent = true;
  }

  private void add(Events.Event event) {
    events.addFirst(event);
    if (events.size() > EVENTS) {
      events.removeLast();
    }
  }

  /// Notes the figures of one more minute.
  void minute(Instant now, Traffic.Look traffic) {
    proxies = traffic.proxies();
    minutes.addLast(new Minute(now, traffic.all(), last == null || silent ? null : free(last)));
    if (minutes.size() > MINUTES) {
      minutes.removeFirst();
    }
  }

  private static @Nullable Long free(ClusterStatus status) {
    return status.capacity().policies().stream()
        .map(ClusterStatus.PolicyCapacity::usableBytes)
        .reduce(null, (least, one) -> least == null || (one != null && one < least) ? one : least);
  }

  /// The space of each policy at the last look; nothing if no server has answered.
  List<CapacityHistory.Reading> space(Instant now) {
    if (last == null || silent) {
      return List.of();
    }
    long raw = last.capacity().rawBytes();
    return last.capacity().policies().stream()
        .map(
            one ->
                new CapacityHistory.Reading(
                    one.policy(),
                    one.name(),
                    new Sample(now.getEpochSecond(), one.storedBytes(), one.usableBytes(), raw)))
        .toList();
  }

  Lately lately(List<CapacityHistory.Trend> capacity) {
    return new Lately(
        began.toString(),
        List.copyOf(events),
        minutes.stream().map(minute -> minute.time().getEpochSecond()).toList(),
        minutes.stream().map(minute -> minute.traffic().requests()).toList(),
        minutes.stream().map(minute -> minute.traffic().failed()).toList(),
        withGaps(minute -> minute.traffic().readMillis()),
        withGaps(minute -> minute.traffic().readMedianMillis()),
        withGaps(minute -> minute.traffic().writeMillis()),
        withGaps(minute -> minute.traffic().writeMedianMillis()),
        withGaps(Minute::free),
        proxies,
        capacity);
  }

  private List<@Nullable Long> withGaps(Function<Minute, @Nullable Long> figure) {
    List<@Nullable Long> all = new ArrayList<>();
    minutes.forEach(minute -> all.add(figure.apply(minute)));
    return all;
  }
}
