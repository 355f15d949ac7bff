package org.martlet.cli.change;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.Numbers;
import org.martlet.cli.terminal.Confirmation;
import org.martlet.cli.terminal.LastCopy;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.control.change.DiskSurvey;
import org.martlet.control.change.LoneMachine;
import org.martlet.control.change.Plan;
import org.martlet.control.change.Rollout;
import org.martlet.control.change.UsualReplicas;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.health.Votes;
import org.martlet.control.layout.ErasureWish;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.PartPowers;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet cluster apply`: turns what is pending into rings, and waits for the data.
@Command(
    name = "apply",
    mixinStandardHelpOptions = true,
    description = {
      "Move data to the machines and disks that have joined, and off those that are leaving.",
      "It shows the plan, asks, and then makes and sends rings until all data has moved. Clients"
          + " are served meanwhile. If it is interrupted, run it again, on any machine."
    },
    footer = {"", "Exit code: 0 all data is in its place; 1 it is not."})
public final class ApplyCommand extends PortableCommand {
  static final int MOST_REPLICAS = 9;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Only show the plan.")
  private boolean dryRun;

  @Option(names = "--json", description = "Print the plan as JSON, and the progress to stderr.")
  private boolean json;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "From now on, keep N replicas if there are enough disks; initially 3.")
  private @Nullable Integer replicas;

  @Option(
      names = "--part-power",
      paramLabel = "N",
      description =
          "Raise the rings to 2^N partitions, and no further; default: as the disks need.")
  private @Nullable Integer partPower;

  @Option(
      names = "--machines",
      paramLabel = "N",
      description = "First wait until N machines have joined, and all of them answer.")
  private int machines;

  @Option(
      names = "--timeout",
      converter = Numbers.WholeSeconds.class,
      paramLabel = "DURATION",
      description = "Stop waiting after this time; default: never.")
  private @Nullable Integer timeout;

  @Option(
      names = "--force",
      description =
          "After remove --dead: continue even if data loses its last replica, or if most replicas of the cluster layout are lost.")
  private boolean force;

  @Mixin private ErasureOptions erasure = new ErasureOptions();

  @Override
  void run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    checkOptions();
    Optional<ErasureWish> policy = erasure.wish();
    UsualReplicas usualReplicas = new UsualReplicas(cluster);
    UnaryOperator<Layout> wished =
        layout -> withPartPower(wished(layout, policy, cluster.config().policies(), usualReplicas));
    PrintWriter progress = json ? err : out;
    LayoutStore usual = LoneMachine.store(cluster, client);
    LayoutStore store = force ? usual.withoutMajority() : usual;
    Optional<Instant> deadline = Optional.ofNullable(timeout).map(Instant.now()::plusSeconds);
    Rollout rollout = new Rollout(cluster, client, store, progress, deadline);
    if (machines > 0) {
      rollout.awaitMachines(machines);
    }
    while (true) {
      Layout stored = store.read();
      Layout layout = wished.apply(stored);
      boolean unchanged = LayoutFormat.same(stored, layout);
      DiskSurvey disks = DiskSurvey.of(cluster, client, layout);
      Plan plan = Plan.of(layout, disks.data(), Instant.now());
      if (!json) {
        out.println(plan.steps() == 0 ? "Nothing is pending." : plan.text());
      }
      Rollout.check(force ? List.of() : plan.unfit());
      Rollout.check(rollout.obstacles(layout, disks, plan));
      if (!dryRun) {
        if (!force) {
          LastCopy.refuse(Votes.lastCopiesOnDead(layout, cluster, client));
        }
        confirm(plan.steps());
        if (!rollout.run(unchanged ? layout : store.change(wished), plan)) {
          progress.println("Somebody has changed the cluster layout, so there is a new plan.\n");
          continue;
        }
        if (!plan.unfit().isEmpty()) {
          throw new UserMistake("the replicas are in their places, but " + plan.unfit().getFirst());
        }
        progress.println("All data is in its place.");
        if (policy.isPresent()) {
          progress.println(
              "New buckets get the policy "
                  + cluster.policies().byDefault().name()
                  + ". Existing ones keep theirs: martlet storage-policy changes it.");
        }
      }
      if (json) {
        out.println(Json.indented(plan.report()));
      }
      return;
    }
  }

  @Override
  Set<String> optionsOfApi() {
    return Set.of("--yes", "--dry-run", "--json", "--timeout");
  }

  @Override
  void run(ApiChanges cluster, PrintWriter out, PrintWriter err) {
    checkOptions();
    Optional<Instant> deadline = Optional.ofNullable(timeout).map(Instant.now()::plusSeconds);
    ApiChanges.Proposal proposal = cluster.plan(Optional.empty());
    if (!json) {
      out.println(proposal.text());
    }
    proposal.check();
    if (!dryRun) {
      confirm(proposal.shown().plan().steps());
      cluster.apply(proposal, deadline, json ? err : out);
    }
    if (json) {
      out.println(Json.indented(proposal.shown().plan()));
    }
  }

  private Layout wished(
      Layout layout, Optional<ErasureWish> policy, StoragePolicies ofFile, UsualReplicas usual) {
    try {
      Layout with = policy.map(wish -> wish.in(layout, ofFile)).orElse(layout);
      if (replicas != null) {
        return with.wanting(replicas);
      }
      return policy.flatMap(ErasureWish::recordReplicas).isPresent()
          ? with
          : usual.in(layout, with, policy.filter(ErasureWish::keepsOthers).isPresent());
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  private Layout withPartPower(Layout layout) {
    try {
      return partPower == null ? PartPowers.raised(layout) : PartPowers.chosen(layout, partPower);
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--part-power: " + e.getMessage(), e);
    }
  }

  private void checkOptions() {
    if (replicas != null && (replicas < 1 || replicas > MOST_REPLICAS)) {
      throw new UserMistake("--replicas " + replicas + ": is not in 1.." + MOST_REPLICAS);
    }
    if (replicas != null && erasure.wish().flatMap(ErasureWish::recordReplicas).isPresent()) {
      throw new UserMistake("--replicas and --record-replicas exclude each other");
    }
    if (machines < 0 || (timeout != null && timeout < 0)) {
      throw new UserMistake("--machines and --timeout take no negative number");
    }
    if (json && !yes && !dryRun) {
      throw new UserMistake("--json cannot ask: add --yes or --dry-run");
    }
  }

  private void confirm(int steps) {
    if (yes || steps == 0) {
      return;
    }
    Confirmation.ask();
  }
}
