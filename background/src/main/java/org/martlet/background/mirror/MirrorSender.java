package org.martlet.background.mirror;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.common.model.QueueId;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.MirrorQueues;

/// Looks which mirrors have changes on this node's devices, and gives each a [Feed] of its own. So
/// no mirror waits for another.
///
/// - Cost: no request while the queues stay empty.
/// - Threads: passes one at a time; they wait for no destination.
final class MirrorSender extends DeviceService<DeviceQueues> {
  private static final String EACH_MIRROR =
      "each mirror has its own, as the job mirror/ACCOUNT/BUCKET/ID/send";
  private static final Duration INTERVAL = Duration.ofMillis(250);

  /// Until a first change waits here: most clusters have no mirror.
  private static final Duration UNUSED_INTERVAL = Duration.ofSeconds(2);

  /// The entries in memory: of all mirrors, and the least and most of one.
  private static final int ROOM = 8192;

  private static final int LEAST_ROOM = 16;
  private static final int MOST_ROOM = 4 * Transfers.WINDOW;

  private final SenderParts parts;
  private final ExecutorService threads;
  private final MeterRegistry metrics;
  private final Map<String, RemoteLoad> remotes = new ConcurrentHashMap<>();
  private final Map<QueueId, Feed> feeds = new HashMap<>();
  private final Map<QueueId, Map<LocalDevice<DeviceQueues>, MirrorQueues.Backlog>> found =
      new HashMap<>();

  private boolean isUsed;

  /// @param threads ends with the service
  MirrorSender(
      Replicas replicas,
      Outlet outlet,
      Iterable<LocalDevice<DeviceQueues>> devices,
      ExecutorService threads,
      MeterRegistry metrics,
      InstantSource clock) {
    super("mirror queues", INTERVAL, devices, clock);
    this.threads = threads;
    this.metrics = metrics;
    remotes.put(RemoteLoad.LOCAL, new RemoteLoad(RemoteLoad.LOCAL, metrics, clock));
    this.parts =
        new SenderParts(
            replicas, outlet, target -> remote(RemoteLoad.nameOf(target)), threads, clock);
  }

  private RemoteLoad remote(String name) {
    return remotes.computeIfAbsent(name, first -> new RemoteLoad(name, metrics, clock()));
  }

  @Override
  protected void pass(LocalDevice<DeviceQueues> device) throws ReplicaFault {
    for (MirrorQueues.Backlog backlog : device.source().backlogs()) {
      found.computeIfAbsent(backlog.queue(), first -> new LinkedHashMap<>()).put(device, backlog);
      progress().left(backlog.entries());
    }
  }

  @Override
  protected void finish() {
    found
        .keySet()
        .forEach(
            queue ->
                feeds.computeIfAbsent(queue, first -> new Feed(queue, parts, progress()::done)));
    int room = Math.clamp(ROOM / (feeds.size() + 1), LEAST_ROOM, MOST_ROOM);
    feeds.forEach((queue, feed) -> feed.wake(found.getOrDefault(queue, Map.of()), room));
    feeds.values().removeIf(Feed::isOver);
    isUsed |= !found.isEmpty();
    found.clear();
    Map<RemoteLoad, List<MirrorQueues.Backlog>> shown = new HashMap<>();
    for (Feed feed : feeds.values()) {
      shown
          .computeIfAbsent(
              remote(feed.target().map(RemoteLoad::nameOf).orElse(RemoteLoad.LOCAL)),
              first -> new ArrayList<>())
          .addAll(feed.backlogs());
      feed.problem()
          .ifPresent(
              text ->
                  progress()
                      .failed(
                          "changes wait", new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, text)));
    }
    remotes.values().forEach(remote -> remote.show(shown.getOrDefault(remote, List.of())));
  }

  /// A look at many queues takes longer, and is rarer.
  @Override
  public Duration untilNext() {
    return isUsed ? INTERVAL.plusMillis(feeds.size() / 2) : UNUSED_INTERVAL;
  }

  @Override
  public Optional<String> whyNoPause() {
    return Optional.of(EACH_MIRROR);
  }

  @Override
  public String whyNoRate() {
    return EACH_MIRROR;
  }

  @Override
  public void stop() {
    threads.shutdownNow();
  }
}
