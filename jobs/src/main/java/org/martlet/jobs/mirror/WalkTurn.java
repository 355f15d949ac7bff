package org.martlet.jobs.mirror;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.jobs.Rounds;
import org.martlet.jobs.Run;
import org.martlet.jobs.mirror.WalkProgress.Phase;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.martlet.storageservice.mirror.Surplus;

/// One turn at a walk. A row that fails holds up no other, but the walk does not end without it.
///
/// - Bound: one page of rows.
final class WalkTurn implements Run.Work<MirrorWalk> {
  private static final int FIRST_WAIT_BEATS = 2;
  private static final int LONGEST_WAIT_BEATS = 150;

  private final Batch.Tools tools;
  private final WalkStore store;
  private final MirrorWalk taken;
  private final WalkPlan plan;
  private final Duration beat;
  private volatile WalkProgress progress;
  private volatile Optional<MirrorWalk.Waiting> waiting;
  private volatile boolean isOver;
  private ReportProgress report;

  WalkTurn(Batch.Tools tools, WalkStore store, MirrorWalk walk, Duration beat) {
    this.tools = tools;
    this.store = store;
    this.taken = walk;
    this.report = ReportProgress.empty(walk);
    this.plan = walk.plan();
    this.beat = beat;
    this.progress = walk.progress();
    this.waiting = walk.waiting();
  }

  @Override
  public MirrorWalk beat(MirrorWalk stored, String worker) {
    return stored.at(progress, waiting, worker);
  }

  @Override
  public void lasted(int beats) {
    isOver = beats >= Rounds.TURN_BEATS;
  }

  @Override
  public void run() throws InterruptedException {
    try {
      if (!sends()) {
        report = store.report(taken);
        progress = report.at();
      } else if (waiting.isPresent() && progress.phase() == Phase.LISTING) {
        tryAgain();
      }
      do {
        step();
      } while (!isOver && progress.phase() != Phase.DONE);
    } catch (SourceFault | RuntimeException problem) {
      int turns = waiting.map(MirrorWalk.Waiting::turns).orElse(0);
      Duration pause =
          new ExponentialBackoff(
                  beat.multipliedBy(FIRST_WAIT_BEATS), beat.multipliedBy(LONGEST_WAIT_BEATS))
              .pause(turns);
      waiting =
          Optional.of(
              new MirrorWalk.Waiting(
                  Obstacle.inWords(problem), turns + 1, store.clock().instant().plus(pause)));
    }
  }

  private boolean sends() {
    return tools.purpose() == WalkStore.Purpose.SEND;
  }

  private void step() throws SourceFault, InterruptedException {
    switch (progress.phase()) {
      case NEW -> begin();
      case LISTING -> takePage();
      case LISTED -> {
        if (sends() || report.there().isEmpty()) {
          end();
        } else {
          takeSurplus(report.there().get());
        }
      }
      case DONE -> {}
    }
  }

  /// The write that has left a gap gets a moment for its row.
  private void begin() throws InterruptedException {
    if (sends()) {
      store.clock().sleep(beat);
      retryRefusals(plan.since().equals(Timestamp.ZERO));
    }
    progress = progress.in(Phase.LISTING);
  }

  /// @param findsAll whether a deep walk follows
  private void retryRefusals(boolean findsAll) throws InterruptedException {
    store
        .refusals()
        .remove(tools.mirror(), mended(store.refusals().of(tools.mirror()).listed()), findsAll);
  }

  /// A refused removal whose tombstone is gone can never be sent. It stays listed until a resync.
  private List<MirrorFinding> mended(List<MirrorFinding> refused) throws InterruptedException {
    Batch again = Batch.again(tools, refused);
    List<MirrorFinding> staying =
        Stream.concat(again.refused().stream(), again.findings().stream()).toList();
    boolean mayBeForgotten =
        tools.mirror().has(MirrorRule.Option.REMOVALS)
            && tools.mirror().completeUntil().isAfter(Timestamp.ZERO);
    List<MirrorFinding> mended = new ArrayList<>();
    for (MirrorFinding old : refused) {
      if (staying.stream().noneMatch(old::isAboutSame)
          && (!mayBeForgotten || tools.sides().isKnown(tools.bucket(), old))) {
        mended.add(old);
      }
    }
    return mended;
  }

  private void takePage() throws InterruptedException {
    List<RowClocks> page = tools.sides().rows(tools.bucket(), progress.name(), progress.version());
    if (page.isEmpty()) {
      progress = progress.in(Phase.LISTED);
      return;
    }
    Timestamp life = tools.sides().settings(tools.bucket()).life();
    Batch batch =
        noted(
            Batch.ofRows(
                tools,
                page.stream()
                    .filter(row -> plan.covers(row) && tools.mirror().concerns(row.name()))
                    .filter(
                        row -> row.kind() != RowClocks.Kind.TOMBSTONE || row.data().isAfter(life))
                    .toList()));
    long outside = page.stream().filter(row -> !tools.mirror().concerns(row.name())).count();
    advance(progress.past(page), batch, outside, report.there());
  }

  private void takeSurplus(String after) throws SourceFault, InterruptedException {
    tools.budget().pay(1, 0);
    Surplus page = tools.sides().surplus(tools.bucket(), tools.mirror(), after);
    if (page.next().equals(Optional.of(after))) {
      throw new Obstacle("The listing of the destination does not advance.");
    }
    advance(progress, Batch.ofSurplus(tools, page), 0, page.next());
  }

  /// Counts a batch. A comparison first stores the names for which its own record has no room.
  private void advance(WalkProgress position, Batch batch, long outside, Optional<String> there)
      throws InterruptedException {
    List<MirrorFinding> all = new ArrayList<>(progress.findings());
    batch.findings().stream()
        .filter(found -> progress.findings().stream().noneMatch(found::isAboutSame))
        .forEach(all::add);
    if (sends() && all.size() > MirrorFinding.MAX_LISTED) {
      throw failed(all);
    }
    // What falls off the list cannot be compared again, so a lasting difference must be the cause.
    boolean beginsToOverflow = all.size() > MirrorFinding.MAX_LISTED && progress.unlisted() == 0;
    List<MirrorFinding> kept = beginsToOverflow ? lasting(all) : all;
    WalkProgress next = position.with(batch.changed()).with(kept);
    if (!sends()) {
      int pages = report.pages();
      List<MirrorFinding> named =
          Stream.concat(kept.stream().skip(MirrorFinding.MAX_LISTED), batch.notes().stream())
              .toList();
      for (List<MirrorFinding> some : Lists.partition(named, MirrorFinding.MAX_LISTED)) {
        store.writePage(tools.mirror(), pages++, new FindingsPage(some));
      }
      long notes = batch.notes().stream().filter(note -> !note.name().isEmpty()).count();
      long leftOut = report.leftOut() + notes - batch.changed();
      report =
          new ReportProgress(
              plan.started(), next, pages, leftOut, report.outside() + outside, there);
      store.writeReport(tools.mirror(), report);
    }
    progress = next;
    waiting = Optional.empty();
  }

  /// The differences that remain when all has arrived that is on its way now.
  private List<MirrorFinding> lasting(List<MirrorFinding> differences) throws InterruptedException {
    Instant found = store.clock().instant();
    boolean isBehind = true;
    for (int beats = 0; isBehind && beats < Rounds.TURN_BEATS; beats++) {
      store.clock().sleep(beat);
      isBehind = isBehind(found);
    }
    List<MirrorFinding> left = Batch.again(tools, differences).findings();
    if (isBehind && !left.isEmpty()) {
      throw new Obstacle(
          "The sides differ, but changes are still on their way. It goes on when 'martlet mirror status' no longer shows them.");
    }
    return left;
  }

  private boolean isBehind(Instant moment) throws InterruptedException {
    MirrorBacklogs.Backlog queued = tools.sides().backlogs().of(tools.mirror());
    return MirrorView.read(Listed.of(tools.bucket(), tools.mirror()), tools.sides(), store)
        .filter(view -> view.isBehind(moment, queued))
        .isPresent();
  }

  private void tryAgain() throws InterruptedException {
    progress = progress.with(noted(Batch.again(tools, progress.findings())).findings());
  }

  private Batch noted(Batch batch) throws InterruptedException {
    if (!batch.refused().isEmpty()) {
      store.refusals().add(tools.mirror(), batch.refused());
    }
    return batch;
  }

  private void end() throws SourceFault, InterruptedException {
    if (sends()) {
      complete();
    } else if (!progress.findings().isEmpty()) {
      progress = progress.with(lasting(progress.findings()));
    }
    waiting = Optional.empty();
    progress = progress.in(Phase.DONE);
  }

  /// A mirror that was broken meanwhile has sent nothing, without a failure.
  private void complete() throws SourceFault, InterruptedException {
    if (!progress.findings().isEmpty()) {
      store.clock().sleep(beat);
      tryAgain();
    }
    if (!progress.findings().isEmpty()) {
      throw failed(progress.findings());
    }
    if (tools.mirror().round() > 0 && plan.since().equals(Timestamp.ZERO)) {
      // The resync may have come to a lost segment only after it had refused its manifest.
      retryRefusals(false);
    }
    ContainerInfo bucket = tools.sides().settings(tools.bucket());
    Mirror present =
        bucket
            .mirrors()
            .find(plan.mirror().id())
            .filter(found -> !found.broken() && plan.isFor(found))
            .orElse(null);
    if (present != null) {
      tools.sides().hold(tools.bucket(), present, plan.ownUntil(), plan.chain(bucket));
      if (plan.until().isAfter(present.completeUntil())) {
        tools.sides().advance(tools.bucket(), present, plan.until());
      }
    }
  }

  private static Obstacle failed(List<MirrorFinding> findings) {
    return new Obstacle(
        "Versions fail (" + findings.size() + "), such as " + findings.getFirst().inWords());
  }
}
