package org.martlet.background.inventory;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerSource;
import org.martlet.background.backend.Majorities;
import org.martlet.clusterclient.lease.RollCall;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.Page;
import org.martlet.jobs.inventory.Inventory;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;

/// Has reports written about what containers hold, each on its day.
///
/// The replicas of a container that answer share its inventories. If a machine dies, another one
/// continues its report at the next pass. If two believe that a report is theirs, the writer lets
/// only one continue.
///
/// Reports take turns, so that a long one does not hold up others: each pass gives one turn to
/// every report that is due, and the next pass follows soon if any needs another.
///
/// - Cost: for each pass, one search through the settings of the device's containers, and what the
///   reports list.
/// - Threads: [#pass] one at a time; it blocks.
public final class Inventories extends DeviceService<ContainerSource> {
  private static final int PAGE = 100;

  /// So soon, the next turns begin, counted from the last ones. Only after a fault of a server does
  /// this mean a pause.
  private static final Duration SOON = Duration.ofSeconds(10);

  /// After so many passes, a long report that fails waits as long as others.
  private static final int MOST_VAIN = 30;

  private static final String ATTRIBUTES = FieldName.lower(ListingAttributes.INVENTORY);

  private final Backends backends;
  private final Majorities majorities;
  private final ReportWriter reports;

  /// Whether a report of the present pass needs another turn.
  private boolean isAnyOpen;

  /// Whether a server failed in the present pass: one of the long reports may have stopped.
  private boolean hasFailed;

  /// Passes since the last one with an open report.
  private int vain;

  private boolean hasMore;

  /// @param devices of this node with containers
  public Inventories(
      InventoryConfig config,
      Backends backends,
      ReportWriter reports,
      Iterable<LocalDevice<ContainerSource>> devices,
      InstantSource clock) {
    super("inventory", config.interval(), devices, clock);
    this.backends = backends;
    this.majorities = new Majorities(backends);
    this.reports = reports;
  }

  @Override
  protected void pass(LocalDevice<ContainerSource> device) throws ReplicaFault {
    Page.each(
        from -> device.source().containers(from, PAGE),
        container -> {
          if (backends.place(container).indexOf(device.isIt()) >= 0) {
            report(device, container);
          }
        });
  }

  @Override
  protected void finish() {
    vain = isAnyOpen ? 0 : vain + 1;
    hasMore = isAnyOpen || (hasMore && hasFailed && vain <= MOST_VAIN);
    isAnyOpen = false;
    hasFailed = false;
  }

  @Override
  public Duration untilNext() {
    return hasMore ? SOON : interval();
  }

  private void report(LocalDevice<ContainerSource> device, ObjectPath container)
      throws ReplicaFault {
    try {
      SortedMap<String, String> all = in(majorities.settings(container));
      RollCall present = majorities.rollCall(container);
      long today = Majorities.today(container, present);
      List<RingDevice> answering = present.primaries(any -> true);
      int share = Iterables.indexOf(answering, device.isIt()::test);
      int shares = answering.size();
      for (Map.Entry<String, String> inventory : all.entrySet()) {
        if (Math.floorMod(inventory.getKey().hashCode(), shares) == share) {
          report(container, inventory.getValue(), today);
        }
      }
    } catch (ReplicaFault e) {
      leave(container, e);
    }
  }

  /// The inventories by the names of their attributes.
  private static SortedMap<String, String> in(Headers container) {
    SortedMap<String, String> found = new TreeMap<>();
    container.forEach(
        (name, value) -> {
          String attribute = FieldName.lower(name);
          if (attribute.startsWith(ATTRIBUTES) && !value.isEmpty()) {
            found.put(attribute, value);
          }
        });
    return found;
  }

  /// A report that cannot be written does not hold up the others.
  private void report(ObjectPath container, String inventory, long today) throws ReplicaFault {
    try {
      isAnyOpen |= !reports.write(container, inventory, today, progress()::done);
    } catch (Failure failure) {
      hasFailed |=
          failure.kind() == Failure.Kind.UNAVAILABLE || failure.kind() == Failure.Kind.RIVAL;
      progress().left();
      progress()
          .failed(
              container + ": its inventory " + Inventory.parse(inventory).id(), explained(failure));
    } catch (IllegalArgumentException unknown) {
      progress().left();
      progress().failed(container.toString(), unknown);
    } catch (InterruptedException e) {
      throw ReplicaFault.stopped(e);
    }
  }

  private static Exception explained(Failure failure) {
    return failure instanceof KeyFailure key && key.reason() == KeyFailure.Reason.NOT_CONFIGURED
        ? new IllegalStateException(
            "the report must be encrypted, but this node has no key manager: set from in [encryption] of replicator.toml",
            failure)
        : failure;
  }

  private void leave(ObjectPath container, ReplicaFault fault) throws ReplicaFault {
    if (fault.kind() == ReplicaFault.Kind.STOPPED) {
      throw fault;
    }
    hasFailed |= fault.kind() == ReplicaFault.Kind.UNAVAILABLE;
    progress().left();
    progress().failed(container.toString(), fault);
  }
}
