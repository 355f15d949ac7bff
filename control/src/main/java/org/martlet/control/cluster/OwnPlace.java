package org.martlet.control.cluster;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.Topology;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.layout.Layout;

/// Finds the zone and region of this process by its storage servers. The rings come first: the
/// record may have a place that no ring has yet.
///
/// - Threads: any; never blocks.
public final class OwnPlace implements Topology {
  private static final Duration KEPT = Duration.ofSeconds(1);

  private final Cluster cluster;
  private final List<Predicate<Endpoint>> servers = new CopyOnWriteArrayList<>();
  private final Supplier<Optional<RingDevice>> found =
      Suppliers.memoizeWithExpiration(this::find, KEPT);
  private volatile Supplier<Optional<?>> listings = Optional::empty;

  OwnPlace(Cluster cluster) {
    this.cluster = cluster;
  }

  /// @param isOwn recognizes the addresses of a storage server of this process; must not block
  public void add(Predicate<Endpoint> isOwn) {
    servers.add(isOwn);
  }

  @Override
  public Optional<RingDevice> here() {
    return servers.isEmpty() ? Optional.empty() : found.get();
  }

  private Optional<RingDevice> find() {
    Stream<RingDevice> inRings =
        Stream.concat(cluster.objectServerRings().stream(), Stream.of(cluster.containerRing()))
            .flatMap(ring -> ring.current().devices().stream());
    Stream<RingDevice> inRecord = cluster.layout().stream().flatMap(Layout::objectDevices);
    return Stream.concat(inRings, inRecord).filter(this::isOwn).findFirst();
  }

  private boolean isOwn(RingDevice device) {
    return isOwn(new Endpoint(device.ip(), device.port()));
  }

  boolean isOwn(Endpoint server) {
    return servers.stream().anyMatch(own -> own.test(server));
  }

  /// @param state of the listings in this process; empty if one of its devices does not serve
  public void addListings(Supplier<Optional<?>> state) {
    listings = state;
  }

  @Override
  public Optional<Object> listingsState() {
    List<Ring> rings = new ArrayList<>();
    for (RingHolder ring : List.of(cluster.containerRing(), cluster.accountRing())) {
      rings.add(ring.current());
      rings.addAll(ring.previous());
    }
    return rings.stream().allMatch(ring -> ring.devices().stream().allMatch(this::isOwn))
        ? listings.get().map(state -> List.of(rings, state))
        : Optional.empty();
  }

  @Override
  public boolean fragmentsSurviveZones() {
    return cluster.config().common().fragmentsSurviveZones()
        || cluster.layout().filter(Layout::namesRegions).isPresent();
  }
}
