package org.martlet.proxyserver.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.ClusterChanges.Act;
import org.martlet.control.api.ClusterChanges.Disks;
import org.martlet.control.api.ClusterChanges.Machines;
import org.martlet.control.api.ClusterChanges.Order;
import org.martlet.control.api.ClusterChanges.Proposed;
import org.martlet.control.api.ClusterChanges.Wish;
import org.martlet.control.api.LayoutReport;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestAudit;

/// Machines and disks, and plans that change them. A change repeats the revision and the changes of
/// its plan, so nothing happens that the sender has not seen.
public record MachineRequests(ClusterChanges changes) {
  public static final Operation<Paging, None, MachinePage> MACHINES =
      Operation.read(
              "getMachines",
              "GET /cluster/machines",
              Right.OBSERVER,
              "The cluster layout: machines, disks, pending changes, and the progress of the last one. In pages if limit or after is given.")
          .with(Paging.class)
          .returns(MachinePage.class);
  public static final Operation<None, None, ClusterChanges.Shown> LAYOUT =
      Operation.read(
              "getLayout",
              "GET /cluster/layout",
              Right.OBSERVER,
              "What martlet cluster show prints: the layout, its room, and what failures would cost.")
          .returns(ClusterChanges.Shown.class);
  public static final Operation<OfMachine, None, DiskPage> DISKS =
      Operation.read(
              "getDisks",
              "GET /cluster/disks",
              Right.OBSERVER,
              "The disks that a machine has now, in the rings or not. In pages if limit or after is given.")
          .with(OfMachine.class)
          .returns(DiskPage.class);
  public static final Operation<Removal, None, Proposed> PLAN =
      Operation.read(
              "getPlan",
              "GET /cluster/plan",
              Right.OBSERVER,
              "What the pending changes would do, together with a removal if one is given.")
          .with(Removal.class)
          .returns(Proposed.class);
  public static final Operation<None, Confirmation, None> MARK =
      Operation.change(
              "markPlan",
              "POST /cluster/mark",
              Right.OPERATOR,
              "cluster:Mark",
              "Stores a plan's removal as pending. No data moves.")
          .takes(Confirmation.class);
  public static final Operation<None, Confirmation, None> APPLY =
      Operation.change(
              "applyPlan",
              "POST /cluster/apply",
              Right.OPERATOR,
              "cluster:Apply",
              "Begins a plan's steps, which this proxy then takes.")
          .takes(Confirmation.class);

  public record OfMachine(String machine, @OrEmpty String after, Optional<Integer> limit) {}

  @JsonPropertyOrder("machines")
  public record MachinePage(
      @JsonUnwrapped Machines machines,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> next) {}

  /// @param answers whether the machine does
  public record DiskPage(
      boolean answers,
      List<ClusterChanges.Disk> disks,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> next) {}

  /// @param disk empty for the whole machine
  /// @param text whether the plan is to come in words, too
  public record Removal(
      Optional<Act> act, Optional<String> machine, Optional<String> disk, @OrEmpty boolean text) {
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

  public record Confirmation(
      long revision,
      List<String> changes,
      Optional<Act> act,
      Optional<String> machine,
      Optional<String> disk) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        MACHINES.to(call -> machines(call.parameters())),
        LAYOUT.to(call -> ControlErrors.asked(changes::show)),
        DISKS.to(call -> disks(call.parameters())),
        PLAN.to(
            call ->
                ControlErrors.asked(
                    () -> changes.plan(call.parameters().wish(), call.parameters().text))),
        MARK.to(this::mark),
        APPLY.to(this::apply));
  }

  private MachinePage machines(Paging paging) {
    Machines all = ControlErrors.asked(changes::machines);
    Paging.Slice<LayoutReport.Machine> some =
        paging.ifAsked(all.members(), LayoutReport.Machine::address);
    return new MachinePage(all.withOnly(some.items()), some.next());
  }

  private DiskPage disks(OfMachine given) {
    Disks all = ControlErrors.asked(() -> changes.disks(given.machine));
    Paging.Slice<ClusterChanges.Disk> some =
        new Paging(given.after, given.limit).ifAsked(all.disks(), ClusterChanges.Disk::name);
    return new DiskPage(all.answers(), some.items(), some.next());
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
        new Removal(seen.act, seen.machine, seen.disk, false).wish(), seen.revision, seen.changes);
  }
}
