package org.martlet.cli.segments;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.martlet.background.backend.Backends;
import org.martlet.background.segments.SegmentScan;
import org.martlet.background.segments.WaitingParts;
import org.martlet.clusterclient.fragment.Delays;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.recon.OutboxReport;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Sleeper;
import org.martlet.control.change.Reports;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;

/// `martlet segments --parts`: the parts of multipart uploads that wait for their removal, in all
/// accounts.
///
/// - Threads: one; for one run.
final class AllParts implements WaitingParts.Listener {
  private final Cluster cluster;
  private final CallEnvironment wire;
  private final SegmentLines lines;
  private final PrintWriter err;
  private SegmentScan.Removed removed = new SegmentScan.Removed(0, 0, 0);
  private boolean isComplete = true;

  AllParts(Cluster cluster, CallEnvironment wire, SegmentLines lines, PrintWriter err) {
    this.cluster = cluster;
    this.wire = wire;
    this.lines = lines;
    this.err = err;
  }

  /// @param age of the youngest part that counts
  void run(Duration age, boolean removes, int concurrency, InstantSource clock)
      throws InterruptedException {
    if (removes) {
      mustHaveCurrentListings();
    }
    Backends backends = Backends.over(cluster.view(clock), wire, clock);
    PartHolds holds =
        new PartHolds(backends.cluster(), cluster.erasureTimes().grace(), Delays.system());
    new WaitingParts(
            backends, new SpokenHolds(holds, cluster.timing(), err), concurrency, clock, this)
        .run(containers(), clock.instant().minus(age), removes);
    lines.foundParts();
    if (removes) {
      lines.removedParts(removed);
    }
  }

  /// Whether every account could be read.
  boolean isComplete() {
    return isComplete;
  }

  /// How many parts were found, but not removed.
  long left() {
    return removed.left();
  }

  /// An object whose row is late would look deleted. The service's week covers that; a minute not.
  private void mustHaveCurrentListings() {
    List<Endpoint> servers =
        cluster.objectServerRings().stream()
            .flatMap(ring -> ring.current().devices().stream())
            .map(device -> new Endpoint(device.ip(), device.port()))
            .distinct()
            .toList();
    try (NodeClient client = NodeClient.over(wire.client(), cluster, wire.timeouts().idle())) {
      Reports.of(client, servers, OutboxReport.PATH, json -> Json.read(json, OutboxReport.class))
          .forEach(
              (server, outbox) -> {
                if (outbox.isEmpty()) {
                  throw notYet(server + " does not answer");
                }
                if (outbox.get().devices().stream().anyMatch(device -> device.due() > 0)) {
                  throw notYet(server + " has updates of listings that are not delivered yet");
                }
              });
    }
  }

  private static UserMistake notYet(String why) {
    return new UserMistake(
        why
            + ", so listings may lack objects that need parts. Nothing was removed. Try again when"
            + " 'martlet status' shows all machines, and no late listings.");
  }

  private Set<ObjectPath> containers() {
    Set<ObjectPath> all = new LinkedHashSet<>();
    for (RingDevice device : cluster.containerRing().current().devices()) {
      try {
        Endpoint server = new Endpoint(device.ip(), device.port());
        all.addAll(WaitingParts.containers(new DeviceCalls(wire, server, device.device())));
      } catch (ReplicaFault e) {
        failed(Backends.name(device), e);
      }
    }
    return all;
  }

  @Override
  public void found(SegmentScan.Segment part) {
    lines.part(part);
  }

  @Override
  public void removed(SegmentScan.Removed more) {
    removed =
        new SegmentScan.Removed(
            removed.segments() + more.segments(),
            removed.bytes() + more.bytes(),
            removed.left() + more.left());
  }

  @Override
  public void failed(String what, ReplicaFault fault) {
    isComplete = false;
    err.println("martlet: " + Sheet.shown(what + " is left out: " + fault.getMessage()));
  }

  /// Tells the operator why the command pauses.
  private record SpokenHolds(PartHolds holds, Sleeper sleeper, PrintWriter err)
      implements WaitingParts.Holds {
    @Override
    public void awaitGrace() throws InterruptedException {
      err.println("Waiting " + holds.grace().toSeconds() + " s for requests that are under way.");
      err.flush();
      sleeper.sleep(holds.grace());
    }

    @Override
    public PartHolds.State state(String upload) {
      return holds.state(upload);
    }
  }
}
