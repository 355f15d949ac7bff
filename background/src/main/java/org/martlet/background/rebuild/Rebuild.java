package org.martlet.background.rebuild;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.clusterclient.scan.RecordWalk;
import org.martlet.clusterclient.scan.StatPage;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.RebuildState;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.common.protocol.UpdateBatch.StatUpdate;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.storageservice.container.FewAtOnce;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One attempt to bring all lost listings of a cluster back into service. It reads each record
/// once, however many devices wait.
///
/// - Source: `docs/adr/0074-listings-are-rebuilt.md`.
/// - Threads: one; blocks.
final class Rebuild {
  private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);
  private static final byte[] NOTHING = {};
  private static final int MAX_SLICES = 16;
  private static final int PAGES_PER_LOOK = 200;

  private final StorageCluster cluster;
  private final Devices devices;
  private final LostListings containers;
  private final LostListings accounts;
  private final AtomicLong pages = new AtomicLong();
  private final AtomicLong rows = new AtomicLong();

  Rebuild(StorageCluster cluster) throws InterruptedException {
    this.cluster = cluster;
    this.devices = new Devices(cluster, Priority.UNPACED);
    this.containers = LostListings.in(cluster.rings().container(), devices);
    this.accounts = LostListings.in(cluster.rings().account(), devices);
  }

  /// The loss whose server does the work for all.
  Optional<String> leader() {
    return Stream.of(containers, accounts)
        .flatMap(kind -> kind.lost().stream().map(kind::of))
        .map(RebuildState::loss)
        .findFirst();
  }

  /// Whether no device of the rings waits for it, and those that answer have all listings.
  boolean isNeedless() {
    return leader().isEmpty() && containers.areSound() && accounts.areSound();
  }

  void run(Duration reclaimAge) throws InterruptedException, ReplicaFault {
    mustAgree();
    boolean needsRows = containers.needRebuild();
    if (needsRows || accounts.needRebuild()) {
      devices.mustMeetEveryMajority(containers.ring());
      devices.mustMeetEveryMajority(accounts.ring());
      for (LostListings kind : List.of(containers, accounts)) {
        post(kind.withUsableSettings(reclaimAge), "-settings", device -> NOTHING);
      }
      if (needsRows) {
        for (int policy : cluster.policies()) {
          sendRows(new PolicyRecords(devices, policy));
        }
      }
      for (RingDevice source :
          Devices.of(containers.ring()).stream().filter(devices::answers).toList()) {
        sendStats(source);
      }
      LOG.info("the listings are rebuilt from {} records", rows.get());
    }
    for (LostListings kind : List.of(containers, accounts)) {
      devices.ask(
          kind.lost(),
          (device, calls) ->
              post(calls, "-end?loss=" + PercentCoding.encode(kind.of(device).loss()), NOTHING));
      devices.mustAllAnswer(kind.lost());
    }
  }

  /// A device that came between the two looks would serve with only one kind of its listings.
  private void mustAgree() throws InterruptedException, ReplicaFault {
    Devices again = new Devices(cluster, Priority.UNPACED);
    for (LostListings kind : List.of(containers, accounts)) {
      if (!LostListings.in(kind.ring(), again).lost().equals(kind.lost())) {
        throw new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, "devices are coming or going");
      }
    }
  }

  /// Each slice of the hashes keeps other disks busy.
  private void sendRows(PolicyRecords records) throws InterruptedException, ReplicaFault {
    Ring ring = records.place(ObjectHash.MIN).ring();
    int count =
        Integer.highestOneBit(Math.clamp(ring.devices().size() / ring.rows(), 2, MAX_SLICES));
    long width = Long.divideUnsigned(-1, count) + 1;
    AtomicReference<@Nullable ReplicaFault> failed = new AtomicReference<>();
    FewAtOnce.each(
        LongStream.range(0, count).map(slice -> slice * width).boxed().toList(),
        count,
        start -> {
          try {
            RecordWalk walk =
                new RecordWalk(
                    records,
                    RecordName.of(new ObjectHash(start, 0)),
                    new ObjectHash(start + width - 1, -1));
            for (var page = walk.next();
                !page.isEmpty() && failed.get() == null;
                page = walk.next()) {
              send(records.heads(page).stream().map(RecordHead::update).toList());
            }
          } catch (ReplicaFault e) {
            failed.set(e);
          }
        });
    ReplicaFault fault = failed.get();
    if (fault != null) {
      throw fault;
    }
  }

  private void send(List<RowUpdate> updates) throws InterruptedException, ReplicaFault {
    ListMultimap<RingDevice, RowUpdate> sorted =
        Devices.byPrimary(updates, update -> cluster.place(update.container()));
    post(
        Sets.filter(sorted.keySet(), device -> containers.of(device).isLost()),
        "-rows",
        device -> UpdateBatch.encodeRows(sorted.get(device)));
    rows.addAndGet(updates.size());
    if (pages.incrementAndGet() % PAGES_PER_LOOK == 0) {
      LOG.info("rebuilding the listings: {} records so far", rows.get());
      if (!LostListings.in(containers.ring(), new Devices(cluster, Priority.UNPACED))
          .needRebuild()) {
        throw new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, "enough sound replicas are back");
      }
    }
  }

  private void sendStats(RingDevice source) throws InterruptedException, ReplicaFault {
    for (Optional<ObjectHash> from = Optional.of(ObjectHash.MIN); from.isPresent(); ) {
      StatPage page = StatPage.of(devices.calls(source), from.get());
      ListMultimap<RingDevice, StatUpdate> sorted =
          Devices.byPrimary(
              page.updates().stream().filter(update -> isPrimary(source, update)).toList(),
              update -> cluster.place(update.account()));
      post(
          Sets.filter(sorted.keySet(), device -> accounts.of(device).isLost()),
          "-stats",
          device -> UpdateBatch.encodeStats(sorted.get(device)));
      from = page.next();
    }
  }

  private boolean isPrimary(RingDevice device, StatUpdate update) {
    return cluster
        .place(ObjectPath.container(update.account().account(), update.stats().getFirst().name()))
        .electorate()
        .contains(BackendNode.key(device));
  }

  private void post(Collection<RingDevice> to, String step, Function<RingDevice, byte[]> bodies)
      throws InterruptedException, ReplicaFault {
    devices.ask(to, (device, calls) -> post(calls, step, bodies.apply(device)));
    devices.mustAllAnswer(to);
  }

  private static boolean post(DeviceCalls calls, String step, byte[] body) throws ReplicaFault {
    return calls.post(RebuildState.PATH + step, body, 0, answer -> true);
  }
}
