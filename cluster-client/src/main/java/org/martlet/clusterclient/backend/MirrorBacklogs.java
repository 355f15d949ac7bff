package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.work.MirrorQueues;

/// Asks all devices of the object rings what waits for mirrors.
///
/// - Cost: one request to each device, however long the queues are.
/// - Threads: any; blocks for up to three seconds.
public final class MirrorBacklogs {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final ClusterRings rings;
  private final BackendClient client;

  MirrorBacklogs(ClusterRings rings, BackendClient client) {
    this.rings = rings;
    this.client = client;
  }

  /// What waits for one mirror. Both sums are those of all devices, divided by the number of
  /// replicas and rounded up.
  ///
  /// @param oldest when the oldest entry was stored
  /// @param hasDropped whether a device has a gap mark that is not reported yet
  public record Backlog(long changes, long bytes, Optional<Instant> oldest, boolean hasDropped) {
    public static final Backlog NONE = new Backlog(0, 0, Optional.empty(), false);
  }

  /// Devices are named `host:port/device`.
  ///
  /// @param wholeSince see [MirrorQueues#wholeSince]
  /// @param silent the devices that did not answer
  public record Survey(
      Map<QueueId, Backlog> backlogs, Map<String, Timestamp> wholeSince, List<String> silent) {
    public Backlog of(Mirror mirror) {
      return backlogs.getOrDefault(QueueId.parse(mirror.id()), Backlog.NONE);
    }
  }

  /// How many servers have queues.
  public long servers() {
    return rings.objects().values().stream()
        .flatMap(ring -> ring.current().devices().stream())
        .map(RingDevice::address)
        .distinct()
        .count();
  }

  public Survey survey() {
    Map<String, CompletableFuture<Optional<MirrorQueues>>> answers = new TreeMap<>();
    for (RingHolder ring : rings.objects().values()) {
      ring.current()
          .devices()
          .forEach(
              device ->
                  answers.computeIfAbsent(
                      device.address() + "/" + device.device(), first -> ask(device)));
    }
    Map<QueueId, List<MirrorQueues.Backlog>> parts = new HashMap<>();
    Map<String, Timestamp> whole = new TreeMap<>();
    List<String> silent = new ArrayList<>();
    answers.forEach(
        (device, answer) ->
            answer
                .join()
                .ifPresentOrElse(
                    told -> {
                      told.wholeSince().ifPresent(since -> whole.put(device, since));
                      told.queues()
                          .forEach(
                              part ->
                                  parts
                                      .computeIfAbsent(part.queue(), first -> new ArrayList<>())
                                      .add(part));
                    },
                    () -> silent.add(device)));
    Map<QueueId, Backlog> backlogs = new HashMap<>();
    parts.forEach((queue, all) -> backlogs.put(queue, sum(all)));
    return new Survey(backlogs, whole, silent);
  }

  private Backlog sum(List<MirrorQueues.Backlog> parts) {
    Optional<MirrorQueues.Backlog> first =
        parts.stream()
            .filter(part -> part.entries() > 0)
            .min(Comparator.comparing(MirrorQueues.Backlog::oldest));
    int replicas =
        first
            .flatMap(part -> rings.object(part.policy()))
            .map(ring -> (int) ring.current().replicaCount())
            .orElse(1);
    return new Backlog(
        Math.ceilDiv(parts.stream().mapToLong(MirrorQueues.Backlog::entries).sum(), replicas),
        Math.ceilDiv(parts.stream().mapToLong(MirrorQueues.Backlog::bytes).sum(), replicas),
        first.map(part -> part.oldest().toInstant()),
        parts.stream().anyMatch(part -> part.gap().isPresent()));
  }

  private CompletableFuture<Optional<MirrorQueues>> ask(RingDevice device) {
    return client
        .sendToDevice(
            new BackendNode(device, new PartitionId(0), false),
            "GET",
            MirrorQueues.PATH,
            Body.empty(),
            "-")
        .response()
        .thenCompose(response -> Bodies.readAll(response.body(), MirrorQueues.MAX_BYTES))
        .thenApply(json -> Optional.of(Json.read(json, MirrorQueues.class)))
        .exceptionally(silent -> Optional.empty())
        .completeOnTimeout(Optional.empty(), PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }
}
