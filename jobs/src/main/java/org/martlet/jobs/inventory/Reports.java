package org.martlet.jobs.inventory;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.jobs.inventory.ReportState.Stage;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.wiring.StorageService;

/// Writes the reports of inventories that are due.
///
/// - Bound: one file of [Services#fileBytes] and one page of a listing in memory.
/// - Errors: a `Failure` of the service; [IllegalArgumentException] if the inventory has anything
///   that this program does not know. Either way, the next call continues the report.
/// - Threads: any; blocks for a turn, which is a minute or one file, whichever takes longer.
public final class Reports {
  private static final int FILE_BYTES = 8 << 20;

  private final Services services;

  /// When this process last worked on each report that it has not completed: the day.
  private final Map<String, Long> worked = new ConcurrentHashMap<>();

  /// What reports are made with.
  ///
  /// @param objects with all rules for clients' objects: quotas, locks, versions, events
  /// @param states the cluster's own objects, which note how far reports are
  /// @param fileBytes the size from which a file is ended
  /// @param budget pays for requests and bytes
  record Services(
      Containers containers,
      Objects objects,
      SmallObjects states,
      InstantSource clock,
      int fileBytes,
      Budget budget) {}

  Reports(Services services) {
    this.services = services;
  }

  public static Reports over(StorageService service, Budget budget) {
    return new Reports(
        new Services(
            service.containers(),
            service.layers().objects(),
            states(service),
            service.own().clock(),
            FILE_BYTES,
            budget));
  }

  static SmallObjects states(StorageService service) {
    return service.own().in(".inventories", "reports");
  }

  /// Writes the report of an inventory if it is due, or continues one that was broken off.
  ///
  /// @param stored the inventory as the bucket's attribute has it
  /// @param today the present day
  /// @param counter hears how many more objects the report lists
  /// @return false if the report needs another turn
  public boolean write(ObjectPath bucket, String stored, long today, LongConsumer counter)
      throws InterruptedException {
    Inventory inventory = Inventory.parse(stored);
    if (!inventory.enabled()) {
      return true;
    }
    String name = bucket + " " + inventory.id();
    boolean isDone = write(bucket, inventory, name, today, counter);
    if (isDone) {
      worked.remove(name);
    }
    return isDone;
  }

  private boolean write(
      ObjectPath bucket, Inventory inventory, String name, long today, LongConsumer counter)
      throws InterruptedException {
    ReportRegister register =
        new ReportRegister(services.states(), bucket, inventory.id(), services.clock());
    Optional<ReportState> last = register.read();
    if (last.isPresent()
        && last.get().stage() == Stage.DONE
        && !inventory.isDue(last.get().day(), today)) {
      return true;
    }
    if (last.isPresent() && last.get().stage() == Stage.LISTED) {
      publish(bucket, inventory, last.get(), register);
      return true;
    }
    ReportRun run = new ReportRun(services, bucket, inventory, register);
    Optional<ReportState> open = last.filter(state -> state.stage() == Stage.LISTING);
    ReportState begun = run.begin(open, worked.getOrDefault(name, 0L), today);
    worked.put(name, today);
    Optional<ReportState> listed = run.list(begun, counter);
    if (listed.filter(state -> state.stage() == Stage.LISTING).isPresent()) {
      return false;
    }
    if (listed.isPresent()) {
      run.publish(listed.get());
    }
    return true;
  }

  /// Publishes a report whose files are there. If the owner has changed the inventory since, and
  /// the old destination refuses the report, it is given up.
  private void publish(
      ObjectPath bucket, Inventory inventory, ReportState listed, ReportRegister register)
      throws InterruptedException {
    Inventory before = Inventory.parse(listed.inventory());
    try {
      new ReportRun(services, bucket, before, register).publish(listed);
    } catch (Failure failure) {
      if (before.equals(inventory)
          || failure.kind() == Failure.Kind.UNAVAILABLE
          || failure.kind() == Failure.Kind.RIVAL) {
        throw failure;
      }
      register.save(listed.at(Stage.DONE));
    }
  }
}
