package org.martlet.control.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.health.Votes;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.PartPowers;
import org.martlet.control.layout.Presence;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `martlet cluster show`, `remove` and `apply` for the admin API. This process takes the steps
/// of a confirmed plan as the command would, and none after a restart.
///
/// - Bound: one plan is made at a time, and a few wait. The last confirmed one is carried out.
/// - Threads: any; blocks. Rings are computed and written on threads of its own.
public final class ConsoleChanges implements ClusterChanges, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ConsoleChanges.class);
  private static final int WAITING_PLANS = 8;
  private static final int CLOSING_SECONDS = 2;
  private static final String OVERTAKEN =
      "The cluster has changed since this plan was made. Look at the new plan.";

  private final Cluster cluster;
  private final NodeClient client;
  private final Installation installation;
  private final Function<String, Disks> disks;
  private final ThreadPoolExecutor planner = thread("plans", WAITING_PLANS);
  private final ThreadPoolExecutor mover = thread("rollout", 1);

  /// Only the planner's thread uses it.
  private Optional<Rollout> latest = Optional.empty();

  /// @param wished the record with the operator's wish, which is not stored yet
  private record Proposal(Layout wished, Plan plan, List<String> obstacles) {}

  /// @param disks answers [#disks]
  public ConsoleChanges(
      Cluster cluster,
      NodeClient client,
      Installation installation,
      Function<String, Disks> disks) {
    this.cluster = cluster;
    this.client = client;
    this.installation = installation;
    this.disks = disks;
    mover.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardOldestPolicy());
  }

  private static ThreadPoolExecutor thread(String name, int waiting) {
    return new ThreadPoolExecutor(
        0,
        1,
        1,
        TimeUnit.MINUTES,
        new ArrayBlockingQueue<>(waiting),
        Thread.ofPlatform().daemon().name(name).factory());
  }

  @Override
  public Machines machines() {
    return new Machines(
        installation.kind().name(),
        DirectoryLink.resolvedIn(cluster.file().toString()),
        installation.builders().map(Path::toString),
        // First, so that a change that is done never comes with the record before it.
        cluster.progress().latest(Instant.now()),
        cluster.layout().map(layout -> new Overview(layout).members()));
  }

  @Override
  public Disks disks(String machine) {
    return disks.apply(machine);
  }

  @Override
  public Shown show() throws IOException, ClusterFacts.Refused {
    return inTurn(
        () -> {
          Overview overview = new Overview(store().withoutMajority().read());
          return new Shown(overview.report(), overview.text());
        });
  }

  @Override
  public Proposed plan(Optional<Wish> wish, boolean withText)
      throws IOException, ClusterFacts.Refused {
    return inTurn(
        () -> {
          Proposal proposal = propose(store().withoutMajority().read(), wish);
          return new Proposed(
              proposal.plan().report(),
              proposal.wished().revision(),
              proposal.obstacles(),
              withText ? Optional.of(proposal.plan().text()) : Optional.empty());
        });
  }

  @Override
  public void mark(Order order) throws IOException, ClusterFacts.Refused {
    inTurn(() -> stored(confirmed(order).wished()));
  }

  @Override
  public void apply(Order order, String user) throws IOException, ClusterFacts.Refused {
    inTurn(
        () -> {
          Proposal proposal = confirmed(order);
          Rollout.check(proposal.obstacles());
          Layout from = stored(proposal.wished());
          LOG.info("{} applies by the admin API: {}", user, proposal.plan().changes());
          Rollout rollout = rollout();
          MoveReport report = rollout.announced(from, proposal.plan(), user);
          // The consoles now show this report, which would stand still behind an earlier rollout.
          latest.ifPresent(Rollout::supersede);
          latest = Optional.of(rollout);
          mover.execute(() -> rollout.runAndLog(from, proposal.plan(), report));
          return from;
        });
  }

  private Proposal propose(Layout layout, Optional<Wish> wish) {
    Layout marked = wish.map(one -> removal(one).marked(layout, client, false)).orElse(layout);
    Layout wished = PartPowers.raised(new UsualReplicas(cluster).in(layout, marked, false));
    DiskSurvey survey = DiskSurvey.of(cluster, client, wished);
    Plan plan = Plan.of(wished, survey.data(), Instant.now());
    List<String> obstacles = new ArrayList<>(plan.unfit());
    obstacles.addAll(rollout().obstacles(wished, survey, plan));
    return new Proposal(wished, plan, obstacles);
  }

  private static Removal removal(Wish wish) {
    return new Removal(
        List.of(wish.machine()),
        wish.disk(),
        switch (wish.act()) {
          case DRAIN -> Presence.DRAINING;
          case DROP -> Presence.LOST;
          case KEEP -> Presence.STAYING;
        });
  }

  private Proposal confirmed(Order order) {
    // From the copies, as it was shown: dead disks that had the last replicas may have the record.
    Proposal proposal = propose(store().withoutMajority().read(), order.wish());
    if (proposal.wished().revision() != order.revision()
        || !proposal.plan().changes().equals(order.changes())) {
      throw new UserMistake(OVERTAKEN);
    }
    if (proposal.plan().forecast().lost() > 0
        || Votes.lastCopiesOnDead(proposal.wished(), cluster, client).isPresent()) {
      throw new UserMistake(
          "This would give up the last replica of some data, which only martlet cluster remove and apply do, on a machine of the cluster.");
    }
    if (store().read().revision() != order.revision()) {
      throw new UserMistake(OVERTAKEN);
    }
    return proposal;
  }

  private Layout stored(Layout wished) {
    Layout stored = store().change(now -> now.revision() == wished.revision() ? wished : now);
    if (!stored.members().equals(wished.members())) {
      throw new UserMistake(OVERTAKEN);
    }
    return stored;
  }

  private LayoutStore store() {
    return LoneMachine.store(cluster, client);
  }

  private Rollout rollout() {
    return new Rollout(
        cluster, client, store(), new PrintWriter(Writer.nullWriter()), Optional.empty());
  }

  private <T> T inTurn(Callable<T> work) throws IOException, ClusterFacts.Refused {
    try {
      return planner.submit(work).get();
    } catch (RejectedExecutionException | CancellationException e) {
      throw new IOException("This server cannot make a plan now. Try again in a moment.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("This server is stopping.", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UserMistake mistake) {
        throw new ClusterFacts.Refused(String.valueOf(mistake.getMessage()));
      }
      throw e.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    planner.shutdownNow().forEach(waiting -> ((Future<?>) waiting).cancel(false));
    mover.shutdownNow();
    try {
      mover.awaitTermination(CLOSING_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
