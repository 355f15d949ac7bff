package org.martlet.proxyserver.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.Json;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.ClusterChanges.Act;
import org.martlet.control.api.ClusterChanges.Disks;
import org.martlet.control.api.ClusterChanges.Machines;
import org.martlet.control.api.ClusterChanges.Order;
import org.martlet.control.api.ClusterChanges.Proposed;
import org.martlet.control.api.ClusterChanges.Wish;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestAudit;

/// Machines and disks, and plans that change them. A change repeats the revision and the changes of
/// its plan, so nothing happens that the sender has not seen.
public record MachineRequests(ClusterChanges changes) {
  static final Operation<None, None, Machines> MACHINES =
      Operation.read(
              "getMachines",
              "GET /cluster/machines",
              Right.OBSERVER,
              "The cluster layout: machines, disks, pending changes, and the progress of the last one.")
          .returns(Machines.class);
  static final Operation<OfMachine, None, Disks> DISKS =
      Operation.read(
              "getDisks",
              "GET /cluster/disks",
              Right.OBSERVER,
              "The disks that a machine has now, in the rings or not.")
          .with(OfMachine.class)
          .returns(Disks.class);
  static final Operation<Removal, None, Proposed> PLAN =
      Operation.read(
              "getPlan",
              "GET /cluster/plan",
              Right.OBSERVER,
              "What the pending changes would do, together with a removal if one is given.")
          .with(Removal.class)
          .returns(Proposed.class);
  static final Operation<None, Confirmation, None> MARK =
      Operation.change(
              "markPlan",
              "POST /cluster/mark",
              Right.OPERATOR,
              "cluster:Mark",
              "Stores a plan's removal as pending. No data moves.")
          .takes(Confirmation.class);
  static final Operation<None, Confirmation, None> APPLY =
      Operation.change(
              "applyPlan",
              "POST /cluster/apply",
              Right.OPERATOR,
              "cluster:Apply",
              "Begins a plan's steps, which this proxy then takes.")
          .takes(Confirmation.class);

  record OfMachine(String machine) {}

  /// @param disk empty for the whole machine
  record Removal(Optional<Act> act, Optional<String> machine, Optional<String> disk) {
    private Optional<Wish> wish() {
      if (act.isEmpty() && machine.isEmpty() && disk.isEmpty()) {
        return Optional.empty();
      }
      if (act.isEmpty() || machine.isEmpty()) {
        throw ApiException.badRequest("A removal needs machine, and act: drain, drop or keep.");
      }
      return Optional.of(new Wish(act.get(), machine.get(), disk));
    }
  }

  record Confirmation(
      long revision,
      List<String> changes,
      Optional<Act> act,
      Optional<String> machine,
      Optional<String> disk) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        MACHINES.to(call -> ControlErrors.asked(changes::machines)),
        DISKS.to(call -> ControlErrors.asked(() -> changes.disks(call.parameters().machine))),
        PLAN.to(call -> ControlErrors.asked(() -> changes.plan(call.parameters().wish()))),
        MARK.to(this::mark),
        APPLY.to(this::apply));
  }

  private None mark(AdminCall<None, Confirmation> call) throws IOException {
    Order order = order(call);
    return ControlErrors.done(call.request().audit(), () -> changes.mark(order));
  }

  private None apply(AdminCall<None, Confirmation> call) throws IOException {
    Order order = order(call);
    return ControlErrors.done(call.request().audit(), () -> changes.apply(order, call.by().id()));
  }

  private static Order order(AdminCall<None, Confirmation> call) throws IOException {
    RequestAudit entry = call.changes("");
    Confirmation seen = call.body();
    seen.act.ifPresent(act -> entry.detail("act", act.word()));
    seen.machine.ifPresent(machine -> entry.detail("machine", machine));
    seen.disk.ifPresent(disk -> entry.detail("disk", disk));
    entry.detail("changes", Json.text(seen.changes));
    return new Order(
        new Removal(seen.act, seen.machine, seen.disk).wish(), seen.revision, seen.changes);
  }
}
