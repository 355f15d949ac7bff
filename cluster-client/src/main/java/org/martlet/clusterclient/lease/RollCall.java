package org.martlet.clusterclient.lease;

import com.google.common.collect.Maps;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.ListingReplicas;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.Response;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.protocol.Standing;
import org.martlet.common.ring.RingDevice;

/// The primaries of an account or a container that answer, by all rings. Services share their work
/// by it. Settings come from [LeasedListings].
public record RollCall(Placement placement, Map<RingDevice, ListingHead> heads) {
  /// Waits for all primaries. Full ones may lack rows for weeks, so they count as away if the
  /// others are a majority.
  public static RollCall of(StorageCluster cluster, ListingReplicas replicas, ObjectPath path)
      throws InterruptedException {
    Placement placement = cluster.place(path);
    Headers question =
        Headers.of(BackendHeaders.TELL_FULL, "true", BackendHeaders.ALLOW_RESERVED_NAMES, "true");
    Map<String, Response> responses =
        replicas.survey(new ListingServers.Ask("HEAD", path, "", question, "-"), some -> false);
    Map<RingDevice, ListingHead> heads = new LinkedHashMap<>();
    for (BackendNode node : placement.members()) {
      Optional.ofNullable(responses.get(node.key()))
          .ifPresent(response -> heads.put(node.device(), ListingHead.of(response)));
    }
    RollCall roomy =
        new RollCall(placement, Maps.filterValues(heads, head -> !Reserves.isFull(head.headers())));
    return roomy.isMajority(any -> true) ? roomy : new RollCall(placement, heads);
  }

  /// Whether the electorate is heard among those that say so.
  public boolean isMajority(Predicate<ListingHead> says) {
    Map<String, Standing> standings = new HashMap<>();
    heads.forEach(
        (device, head) -> {
          if (hasLeft(head) || says.test(head)) {
            standings.put(BackendNode.key(device), Standing.of(head.headers()));
          }
        });
    return placement.electorate().isHeard(standings);
  }

  private static boolean hasLeft(ListingHead head) {
    return Standing.of(head.headers()) == Standing.LEFT;
  }

  /// The primaries by the ring in force that say so, in its order.
  public List<RingDevice> primaries(Predicate<ListingHead> says) {
    return placement.primaries().stream()
        .filter(Maps.filterValues(heads, says::test)::containsKey)
        .toList();
  }

  /// All that have not handed their replica over.
  public List<RingDevice> holders() {
    return List.copyOf(Maps.filterValues(heads, head -> !hasLeft(head)).keySet());
  }

  /// The day that most machines have certainly reached: a machine whose clock has jumped ahead has
  /// no effect. Empty if too few tell the time.
  public Optional<Long> today() {
    Set<String> machines =
        placement.primaries().stream().map(RingDevice::ip).collect(Collectors.toSet());
    Map<String, Long> clocks = new HashMap<>();
    heads.forEach(
        (device, head) ->
            HttpDate.parse(head.headers().getOr("Date", ""))
                .ifPresent(seconds -> clocks.merge(device.ip(), seconds, Math::min)));
    clocks.keySet().retainAll(machines);
    return clocks.values().stream()
        .sorted(Comparator.reverseOrder())
        .skip(machines.size() / 2)
        .findFirst()
        .map(seconds -> Days.of(Instant.ofEpochSecond(seconds).minus(BackendSignature.WINDOW)));
  }
}
