package org.martlet.clusterclient.backend;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.job.JobStatus;
import org.martlet.common.json.Json;
import org.martlet.common.model.PartitionId;
import org.martlet.common.recon.DeviceFormat;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// Asks all devices of the object rings for their disk formats.
///
/// - Threads: any; blocks.
public final class DeviceFormats {
  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final int MAX_ANSWER = 4096;
  private static final int UNKNOWN = 0;

  private final ClusterRings rings;
  private final BackendClient client;

  public DeviceFormats(ClusterRings rings, BackendClient client) {
    this.rings = rings;
    this.client = client;
  }

  /// The oldest format of those that answer in time; empty if none does.
  public OptionalInt oldest() {
    Map<String, RingDevice> devices = new HashMap<>();
    for (RingHolder ring : rings.ofObjectServers().values()) {
      ring.current().devices().forEach(device -> devices.put(BackendNode.key(device), device));
    }
    List<CompletableFuture<Integer>> formats = devices.values().stream().map(this::ask).toList();
    return formats.stream()
        .mapToInt(CompletableFuture::join)
        .filter(format -> format != UNKNOWN)
        .min();
  }

  /// What a storage server runs.
  public enum Release {
    /// One before format 5.
    EARLIER,
    PRESENT,
    /// It does not answer.
    UNKNOWN
  }

  /// Of all storage servers, by their addresses. Those with only listings have no format to tell.
  public Map<String, Release> releases() {
    Map<String, CompletableFuture<Release>> servers = new TreeMap<>();
    Stream.concat(
            rings.ofObjectServers().values().stream(),
            Stream.of(rings.container(), rings.account()))
        .flatMap(ring -> ring.current().devices().stream())
        .forEach(device -> servers.computeIfAbsent(device.address(), first -> releaseOf(device)));
    return new TreeMap<>(Maps.transformValues(servers, CompletableFuture::join));
  }

  private CompletableFuture<Release> releaseOf(RingDevice device) {
    BackendNode node = new BackendNode(device, new PartitionId(0), false);
    return client
        .sendToServer(node, "GET", JobStatus.PATH, Body.empty(), "-")
        .response()
        .thenApply(
            response -> {
              response.body().close();
              return response.status() == 400 || response.status() == 404
                  ? Release.EARLIER
                  : response.isSuccess() ? Release.PRESENT : Release.UNKNOWN;
            })
        .exceptionally(silent -> Release.UNKNOWN)
        .completeOnTimeout(Release.UNKNOWN, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// Whether most primaries of a name have at least this format. It waits for no device that
  /// cannot change the result.
  public boolean isOnMost(Placement placement, int format) {
    AtomicInteger lacking = new AtomicInteger(placement.replicas() / 2 + 1);
    AtomicInteger spare = new AtomicInteger(placement.replicas() - lacking.get());
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    for (RingDevice device : placement.primaries()) {
      Listening.to(
          ask(device),
          (found, problem) -> {
            boolean has = found != null && found >= format;
            if (has ? lacking.decrementAndGet() == 0 : spare.decrementAndGet() < 0) {
              result.complete(has);
            }
          });
    }
    return result.join();
  }

  private CompletableFuture<Integer> ask(RingDevice device) {
    BackendNode node = new BackendNode(device, new PartitionId(0), false);
    return client
        .sendToDevice(node, "GET", DeviceFormat.PATH, Body.empty(), "-")
        .response()
        .thenCompose(response -> Bodies.readAll(response.body(), MAX_ANSWER))
        .thenApply(json -> Json.read(json, DeviceFormat.class).format())
        .exceptionally(silent -> UNKNOWN)
        .completeOnTimeout(UNKNOWN, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }
}
