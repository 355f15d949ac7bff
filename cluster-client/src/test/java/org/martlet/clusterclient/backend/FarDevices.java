package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// Three primaries in simulated time, which all say the same. Device i is in zone i.
public final class FarDevices {
  public final Timeline time = new Timeline();
  public final int[] millis = {2, 80, 200};
  public final int[] gets = new int[3];
  public final int[] heads = new int[3];
  public final StorageCluster cluster;

  /// @param affinity if it is empty, the proxy is beside device 0
  public FarDevices(String affinity, int... regions) {
    List<RingDevice> devices =
        IntStream.range(0, 3)
            .mapToObj(
                i ->
                    RingDevice.of(
                        new DeviceId(i), regions[i], i, "10.0.0." + i, 6200 + i, "d" + i, 1))
            .toList();
    InstantSource clock = InstantSource.fixed(Instant.ofEpochSecond(1000));
    Random random = new Random(1);
    RingHolder ring = new RingHolder(Ring.of(0, devices, new int[][] {{0}, {1}, {2}}, 1));
    cluster =
        new StorageCluster(
            new ClusterRings(ring, ring, Map.of(0, ring)),
            SimulatedNetwork.HASHER,
            new BackendClient(
                new AnsweringClient(this::answer),
                BackendSignature.none(clock),
                new ErrorLimiter(10, Duration.ofMinutes(1), clock),
                BackendConfig.defaults().with(ReadAffinity.parse(affinity)),
                time,
                () -> Optional.of(devices.getFirst()).filter(any -> affinity.isEmpty()),
                new DeviceAnswers(() -> 0)),
            new WithoutMajority(StoragePolicies.single(Consistency.STRONG), clock),
            new ReadOrder(time, () -> random),
            (witness, policy, hash) -> {},
            () -> Timestamp.ZERO);
  }

  private CompletableFuture<Response> answer(Endpoint to, Request request) {
    int device = to.port() - 6200;
    (request.method().equals("GET") ? gets : heads)[device]++;
    CompletableFuture<Response> response = new CompletableFuture<>();
    time.after(
        Duration.ofMillis(millis[device]),
        () -> response.complete(ReadProofs.added(request, Response.empty(404))));
    return response;
  }

  public void repeat(int times, Timeline.Task read) throws InterruptedException {
    time.run(
        List.of(
            () -> {
              for (int i = 0; i < times; i++) {
                read.run();
              }
            }));
  }
}
