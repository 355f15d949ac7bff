package org.martlet.control.change;

import com.google.common.base.Suppliers;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.Ring;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.control.audit.OperatorName;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutCopies;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.Progress;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Location;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Pending;
import org.martlet.control.layout.Presence;
import org.martlet.control.layout.Steps;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.ring.RingLook;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out the cluster's record: waits until all data is where its rings place it, stores the
/// next step, gives it to all servers, and repeats that until nothing is pending.
///
/// A step is stored only in place of the record whose data was seen in place. So rivals take turns,
/// and none takes a step too early.
public final class Rollout {
  private static final Logger LOG = LoggerFactory.getLogger(Rollout.class);

  /// Each look asks all machines, so the longest pause grows with them.
  private static final long MILLIS_FOR_EACH_MACHINE = 50;

  private final Cluster cluster;
  private final NodeClient client;
  private final LayoutStore store;
  private final LayoutCopies copies;
  private final PrintWriter out;
  private final Optional<Instant> deadline;
  private int pauses;
  private volatile boolean superseded;

  /// @param out for the progress
  /// @param deadline when to stop waiting
  public Rollout(
      Cluster cluster,
      NodeClient client,
      LayoutStore store,
      PrintWriter out,
      Optional<Instant> deadline) {
    this.cluster = cluster;
    this.client = client;
    this.store = store;
    this.copies = new LayoutCopies(cluster, client);
    this.out = out;
    this.deadline = deadline;
  }

  /// Waits until so many machines have joined, and all servers answer.
  public void awaitMachines(int wanted) {
    String told = "";
    while (true) {
      String missing = missing(store.withoutMajority().read(), wanted);
      if (missing.isEmpty()) {
        return;
      }
      if (!missing.equals(told)) {
        out.println("Waiting: " + missing + ".");
        told = missing;
      }
      pause(missing);
    }
  }

  private String missing(Layout layout, int wanted) {
    long joined = layout.members().stream().filter(m -> m.presence() == Presence.STAYING).count();
    if (joined < wanted) {
      return joined + " of " + wanted + " machines have joined";
    }
    return look(layout).silent().keySet().stream()
        .map(server -> server + " does not answer")
        .collect(Collectors.joining(", "));
  }

  /// What keeps a change from being carried out, each with its remedy.
  public List<String> obstacles(Layout layout, DiskSurvey disks, Plan plan) {
    RingLook look = look(layout);
    checkOwn(layout, look);
    List<String> obstacles = new ArrayList<>();
    cluster.inbox().rings().keySet().stream()
        .filter(ring -> layout.ring(ring).isEmpty())
        .forEach(
            ring ->
                obstacles.add(
                    "the cluster layout lacks the ring " + ring + ": run martlet cluster adopt"));
    look.silent().forEach((server, why) -> obstacles.add(silence(layout, server, why)));
    obstacles.addAll(disks.offline());
    plan.lackOfRoom().ifPresent(obstacles::add);
    Location.lack(layout).ifPresent(obstacles::add);
    return obstacles.stream().distinct().toList();
  }

  private static String silence(Layout layout, Endpoint server, String why) {
    return layout.members().stream()
        .filter(member -> layout.serversOf(member).anyMatch(server::equals))
        .map(
            member ->
                "%1$s does not answer: start it, or bring it back from its disks with martlet cluster restore. If it is gone for good, with its disks: martlet cluster remove %1$s --dead"
                    .formatted(member.name()))
        .findFirst()
        .orElse("the proxy " + server + ": " + why + ". Start it, or take it out of cluster.toml");
  }

  /// Takes all steps of a plan, and waits for the data of the last.
  ///
  /// @return false if the record has meanwhile got changes that are not in the plan
  public boolean run(Layout from, Plan plan) {
    return run(from, plan, announced(from, plan, OperatorName.own()));
  }

  /// Tells all machines that an operator has confirmed a plan.
  MoveReport announced(Layout from, Plan plan, String by) {
    MoveReport report = new MoveReport(client, copies, out, plan, by);
    report.announce(from, Progress.State.RUNNING, List.of());
    return report;
  }

  boolean run(Layout from, Plan plan, MoveReport report) {
    try {
      boolean done = takeSteps(from, plan, report);
      report.announce(
          from,
          done ? Progress.State.DONE : Progress.State.STOPPED,
          done ? List.of() : List.of("the cluster layout has changes that were not in the plan"));
      return done;
    } catch (UserMistake e) {
      // An interrupted thread could send nothing.
      boolean interrupted = Thread.interrupted();
      report.announce(
          from,
          Progress.State.STOPPED,
          List.of(
              interrupted
                  ? "the server that took the steps was stopped"
                  : String.valueOf(e.getMessage())));
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      throw e;
    }
  }

  /// The same in a server, where nobody waits for the result.
  void runAndLog(Layout from, Plan plan, MoveReport report) {
    try {
      boolean done = run(from, plan, report);
      LOG.info("the change {} {}", plan.changes(), done ? "is done" : "needs a new plan");
    } catch (UserMistake e) {
      LOG.warn("the change {} has stopped: {}", plan.changes(), e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("the change {} has failed", plan.changes(), e);
    }
  }

  private boolean takeSteps(Layout from, Plan plan, MoveReport report) {
    Layout layout = from;
    copies.spread(layout);
    while (plan.changes().containsAll(Pending.of(layout).lines())) {
      Layout seen = layout;
      Supplier<Optional<Layout>> step = Suppliers.memoize(() -> Steps.next(seen, Instant.now()));
      Optional<Layout> newer =
          Steps.isUrgent(seen) ? Optional.empty() : awaitData(seen, step, report);
      if (newer.isPresent()) {
        layout = newer.get();
        continue;
      }
      Optional<Layout> next = step.get();
      if (next.isEmpty()) {
        return true;
      }
      if (!Steps.isUrgent(seen)) {
        FirstVotes.grant(client, seen, next.get());
      }
      layout = store.change(now -> now.revision() == seen.revision() ? next.get() : now);
      report.stepped(layout);
      dismiss(seen, layout);
    }
    return false;
  }

  /// Waits until all data is where the rings of a record place it, and tells that to all servers.
  ///
  /// @param step the next one, which also waits while it would bring held records back
  /// @return a newer record, if one has come first
  private Optional<Layout> awaitData(
      Layout layout, Supplier<Optional<Layout>> step, MoveReport report) {
    pauses = 0;
    while (true) {
      RingLook look = look(layout);
      Optional<Layout> newer = copies.newest(look.processes(), layout.revision());
      if (newer.isPresent()) {
        return newer;
      }
      checkOwn(layout, look);
      List<String> offline = DiskSurvey.of(cluster, client, layout).offline();
      offline.forEach(report::hindered);
      boolean isInPlace = look.done() && offline.isEmpty();
      Optional<String> objection = isInPlace ? objection(look, step) : Optional.empty();
      objection.ifPresent(report::hindered);
      report.tell(layout, look);
      // A server says nothing about the data of a disk that is offline, and one may just be back.
      if (isInPlace && objection.isEmpty()) {
        RingLook again = look(layout);
        if (again.done() && objection(again, step).isEmpty() && copies.settle(layout).isEmpty()) {
          return Optional.empty();
        }
      }
      if (look.behind()) {
        copies.spread(layout).forEach(report::refused);
      }
      pause(
          objection.orElse(
              "data still moves; the servers go on with this step, and martlet cluster apply with the next"
                  + report.waitsFor()));
    }
  }

  private static Optional<String> objection(RingLook look, Supplier<Optional<Layout>> step) {
    return step.get().flatMap(next -> look.holders().objection(rings(next)));
  }

  private static Map<String, Ring> rings(Layout layout) {
    return layout.movableRings().stream()
        .collect(Collectors.toMap(LayoutRing::name, LayoutRing::ring));
  }

  private void dismiss(Layout before, Layout after) {
    for (Member member : before.members()) {
      if (after.member(member.endpoint()).isEmpty()) {
        if (member.presence() == Presence.DRAINING) {
          copies.dismiss(before, member, after);
        }
        out.println(
            member.name()
                + (member.presence() == Presence.LOST
                    ? " is out of the cluster. Keep its disks until martlet status is healthy: they may have the last replicas. It can join again with other disks and a new home."
                    : " has no data any more. Send it no clients, and switch it off."));
      }
    }
  }

  private RingLook look(Layout layout) {
    return RingLook.at(client, copies.servers(layout), cluster.separateProxies(), rings(layout));
  }

  /// A rival's newer rings are no fault: they come with a newer record.
  private void checkOwn(Layout layout, RingLook look) {
    if (!look.foreign().isEmpty() && store.read().revision() == layout.revision()) {
      throw new UserMistake(
          look.foreign().getFirst()
              + ", which is not from the cluster layout. If it was made with ring-builder:"
              + " martlet cluster adopt stores it in the layout");
    }
  }

  /// Makes [#run] stop when it next has to wait. Any thread may call this.
  void supersede() {
    superseded = true;
  }

  private void pause(String why) {
    if (superseded) {
      throw new UserMistake("a plan that was confirmed later takes over");
    }
    if (deadline.filter(Instant.now()::isAfter).isPresent()) {
      throw new UserMistake("the time is over, but " + why);
    }
    int machines = cluster.layout().map(layout -> layout.members().size()).orElse(0);
    Duration longest =
        Duration.ofMillis(Math.clamp(machines * MILLIS_FOR_EACH_MACHINE, 2_000, 30_000));
    Pause.of(new ExponentialBackoff(Duration.ofMillis(100), longest, 1.1).pause(pauses++));
  }

  /// @throws UserMistake if there is an obstacle
  public static void check(List<String> obstacles) {
    if (!obstacles.isEmpty()) {
      throw new UserMistake("no data can move now:\n  " + String.join("\n  ", obstacles));
    }
  }
}
