package org.martlet.launcher.report;

import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.background.inventory.ReportWriter;
import org.martlet.background.lifecycle.ClassMover;
import org.martlet.background.lifecycle.Outcome;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.jobs.inventory.Inventory;
import org.martlet.jobs.inventory.Reports;
import org.martlet.proxyserver.InventoryReports;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;

/// Has the proxy's services write the reports of inventories, within the budget of background work.
///
/// These services also open the ETags in events, and move objects for lifecycle rules. They are
/// created when they are first needed.
public final class ReportService implements ReportWriter, ClassMover, AutoCloseable {
  private final Supplier<InventoryReports> start;
  private final Budget budget;
  private @Nullable InventoryReports services;

  /// @param start creates the services
  public ReportService(Supplier<InventoryReports> start, Budget budget) {
    this.start = start;
    this.budget = budget;
  }

  private synchronized InventoryReports services() {
    if (services == null) {
      services = start.get();
    }
    return services;
  }

  /// See [InventoryReports#etag].
  public Optional<String> etag(ObjectPath object, String etag) {
    return services().etag(object, etag);
  }

  @Override
  public boolean write(ObjectPath container, String inventory, long today, LongConsumer listed)
      throws ReplicaFault {
    try {
      return services().reports().write(container, inventory, today, new Pace(budget, listed));
    } catch (Failure failure) {
      boolean mayPass =
          failure.kind() == Failure.Kind.UNAVAILABLE || failure.kind() == Failure.Kind.RIVAL;
      throw new ReplicaFault(
          mayPass ? ReplicaFault.Kind.UNAVAILABLE : ReplicaFault.Kind.PROTOCOL,
          "its inventory " + Inventory.parse(inventory).id() + ": " + reason(failure),
          failure);
    } catch (IllegalArgumentException e) {
      throw new ReplicaFault(ReplicaFault.Kind.PROTOCOL, String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ReplicaFault(ReplicaFault.Kind.STOPPED, "it is stopping", e);
    }
  }

  @Override
  public Outcome move(ObjectPath path, ObjectHead head, String storageClass) throws ReplicaFault {
    try {
      return switch (services().transition(path, head, storageClass, budget)) {
        case MOVED -> Outcome.DONE;
        case IN_PLACE, MISSING -> Outcome.STAYS;
        case DEVICES_AWAY -> Outcome.LEFT;
      };
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.RIVAL) {
        return Outcome.LEFT;
      }
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE,
          "its transition to " + storageClass + ": " + failure.getMessage(),
          failure);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ReplicaFault(ReplicaFault.Kind.STOPPED, "it is stopping", e);
    }
  }

  private static String reason(Failure failure) {
    return failure instanceof KeyFailure key && key.reason() == KeyFailure.Reason.NOT_CONFIGURED
        ? "the report must be encrypted, but this node has no key manager: set from in [encryption] of replicator.toml"
        : String.valueOf(failure.getMessage());
  }

  private record Pace(Budget budget, LongConsumer listener) implements Reports.Pace {
    @Override
    public void take(long bytes) throws InterruptedException {
      try {
        budget.takeRequest();
        budget.takeBytes(bytes);
      } catch (ReplicaFault stopped) {
        throw new InterruptedException(stopped.getMessage());
      }
    }

    @Override
    public void listed(long objects) {
      listener.accept(objects);
    }
  }

  @Override
  public synchronized void close() {
    if (services != null) {
      services.close();
    }
  }
}
