package org.martlet.control.change;

import java.nio.file.Files;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.ring.RingWatcher;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.health.Votes;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.DiskDrop;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Member;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.control.recon.NodeReport;

/// Asks a cluster whether a dead disk may leave its rings without an operator.
///
/// - Source: `docs/adr/0056-dead-disks.md`.
/// - Threads: one; blocks.
record DropCheck(Cluster cluster, NodeClient client, Rollout rollout) {

  /// More disks that are away at once probably have a common cause, and are sound.
  private static final int MOST_DEAD = 2;

  /// No disk gets closer than this to the fill at which `martlet status` warns.
  private static final double MARGIN = 0.05;

  /// @param layout as a majority has it
  /// @return the plan of the drop
  /// @throws UserMistake with the reason why it is left to an operator
  Plan plan(Layout layout, DiskDrop drop) {
    refuseIf(DiskDrop.hasOtherChanges(layout), "other changes are pending: martlet cluster apply");
    refuseIf(!Files.isWritable(cluster.ringDirectory()), "this machine cannot write its rings");
    refuseIf(
        layout.rings().stream().anyMatch(this::isNewerThanHere),
        "this machine lacks the newest rings");
    refuseIf(
        !layout.rings().stream().allMatch(this::bearsAnotherMove),
        "data still moves from earlier changes");
    Map<Endpoint, Optional<NodeReport>> nodes =
        Reports.of(
            client,
            layout.living().stream().map(Member::endpoint).toList(),
            NodeReport.PATH,
            NodeReport.class);
    nodes.forEach((server, report) -> refuseIf(report.isEmpty(), server + " does not answer"));
    Reports.of(client, nodes.keySet(), ReplicationReport.ONLY_RINGS, ReplicationReport.class)
        .forEach(
            (server, report) ->
                refuseIf(
                    report.filter(ReplicationReport::paused).isPresent(),
                    "repair is paused on " + server));
    DiskSurvey disks = DiskSurvey.of(cluster, client, layout);
    refuseIf(disks.offline().size() > MOST_DEAD, disks.offline().size() + " disks are not online");
    Member machine = layout.named(drop.machine().toString());
    Votes.askWithFragments(cluster, client)
        .lostWithout(
            device ->
                device.device().equals(drop.disk())
                    && layout.rings().stream().anyMatch(ring -> machine.has(ring.name(), device)))
        .ifPresent(why -> refuse("it may have the only replica of some writes: " + why));

    Layout marked = drop.marked(layout);
    Plan plan = Plan.of(marked, disks.data(), Instant.now());
    plan.unfit().forEach(DropCheck::refuse);
    DiskDrop.weakening(layout, plan.after().layout()).ifPresent(DropCheck::refuse);
    checkRoom(layout, plan, nodes);
    // Another dead disk is no obstacle: its machine drops it in its turn.
    rollout
        .obstacles(marked, new DiskSurvey(disks.data(), List.of()), plan)
        .forEach(DropCheck::refuse);
    refuseIf(
        machine
            .disk(drop.disk())
            .filter(disk -> DiskSurvey.serves(client, machine, disk))
            .isPresent(),
        "it is back");
    return plan;
  }

  /// Votes and moves are judged by the rings of this machine.
  private boolean isNewerThanHere(LayoutRing ring) {
    RingWatcher watcher = cluster.inbox().rings().get(ring.name());
    return watcher != null && watcher.holder().current().version() < ring.ring().version();
  }

  /// Servers keep only a few previous rings, and each may stand for a fragment not yet rebuilt.
  private boolean bearsAnotherMove(LayoutRing ring) {
    RingWatcher watcher = cluster.inbox().rings().get(ring.name());
    int most =
        Math.min(
            RingHolder.MAX_PREVIOUS, ring.scheme().map(Scheme::parity).orElse(Integer.MAX_VALUE));
    return watcher != null && watcher.holder().previous().size() < most;
  }

  /// By the plan, which knows what is still on its way; and by the file systems, which have more
  /// than objects. A disk that gives data away does so only later, so that makes no room.
  private void checkRoom(Layout before, Plan plan, Map<Endpoint, Optional<NodeReport>> nodes) {
    Layout after = plan.after().layout();
    double fullest = after.fullest(plan.data());
    for (Member member : after.living()) {
      Map<String, Double> gains = new HashMap<>();
      for (NodeReport.Disk told :
          nodes
              .getOrDefault(member.endpoint(), Optional.empty())
              .map(NodeReport::disks)
              .orElse(List.of())) {
        NodeReport.Usage usage = told.usage();
        double gain =
            member.disk(usage.device()).map(disk -> gain(before, plan, member, disk)).orElse(0.0);
        if (gain > 0 && usage.sizeBytes() > 0) {
          double all = gains.merge(told.fileSystem(), gain, Double::sum);
          fullest = Math.max(fullest, 1 - (usage.freeBytes() - all) / usage.sizeBytes());
        }
      }
    }
    refuseIf(
        fullest > cluster.health().fillWarningPercent() / 100 - MARGIN,
        "another disk would be " + Words.percent(fullest) + " full");
  }

  private static double gain(Layout before, Plan plan, Member member, Disk disk) {
    double bytes = 0;
    for (LayoutRing was : before.rings()) {
      LayoutRing is = plan.after().layout().ring(was.name()).orElseThrow();
      bytes +=
          plan.data().getOrDefault(was.name(), 0L)
              * Math.max(0, is.shareOf(member, disk) - was.shareOf(member, disk));
    }
    return bytes;
  }

  private static void refuseIf(boolean holds, String why) {
    if (holds) {
      refuse(why);
    }
  }

  private static void refuse(String why) {
    throw new UserMistake(why);
  }
}
