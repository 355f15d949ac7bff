package org.martlet.cli.change;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.cli.status.ApiSource;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.ClusterChanges.Proposed;
import org.martlet.control.api.ClusterChanges.Wish;
import org.martlet.control.change.Rollout;
import org.martlet.control.cluster.Progress;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.cluster.MachineRequests;

/// Plans and changes of machines and disks through the admin API. The proxy takes the steps.
///
/// - Errors: a [UserMistake] if the proxy refuses, or does not answer.
public record ApiChanges(ApiSource api) {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /// Behind a load balancer, a proxy that has just started learns of the change with its next
  // report.
  private static final int MAX_LOOKS_WITHOUT_NEWS = 30;

  /// A plan, and the wish for which it was made.
  public record Proposal(Optional<Wish> wish, Proposed shown) {
    public String text() {
      return shown.plan().steps() == 0
          ? "Nothing is pending."
          : shown
              .text()
              .orElse("")
              .lines()
              .map(line -> Sheet.shown(line) + "\n")
              .collect(Collectors.joining());
    }

    /// @throws UserMistake if it cannot be applied now
    public void check() {
      Rollout.check(shown.obstacles().stream().map(Sheet::shown).toList());
    }

    private MachineRequests.Confirmation confirmed() {
      return new MachineRequests.Confirmation(
          shown.revision(),
          shown.plan().changes(),
          wish.map(Wish::act),
          wish.map(Wish::machine),
          wish.flatMap(Wish::disk));
    }
  }

  ClusterChanges.Shown show() {
    return api.get(MachineRequests.LAYOUT, None.NONE);
  }

  public Proposal plan(Optional<Wish> wish) {
    var removal =
        new MachineRequests.Removal(
            wish.map(Wish::act), wish.map(Wish::machine), wish.flatMap(Wish::disk), true);
    return new Proposal(wish, api.get(MachineRequests.PLAN, removal));
  }

  /// @return what is pending afterwards
  List<String> mark(Wish wish) {
    Proposal proposal = plan(Optional.of(wish));
    api.call(MachineRequests.MARK, None.NONE, proposal.confirmed());
    return proposal.shown.plan().changes().stream().map(Sheet::shown).toList();
  }

  /// Returns when all data is in its place.
  ///
  /// @param deadline when to stop waiting
  public void apply(Proposal proposal, Optional<Instant> deadline, PrintWriter out) {
    Optional<Progress> ended = progress().filter(one -> one.state() != Progress.State.RUNNING);
    api.call(MachineRequests.APPLY, None.NONE, proposal.confirmed());
    out.println("The proxy takes the steps, also if this command ends.");
    String told = "";
    for (Progress now = news(ended); now.state() != Progress.State.DONE; now = news(ended)) {
      if (now.state() == Progress.State.STOPPED) {
        throw new UserMistake(
            "the change has stopped: "
                + Sheet.shown(String.join("; ", now.reasons()))
                + ". To go on: martlet cluster apply");
      }
      if (!line(now).equals(told)) {
        told = line(now);
        out.println(told);
      }
      if (deadline.filter(Instant.now()::isAfter).isPresent()) {
        throw new UserMistake("the time is over, but data still moves; the proxy goes on");
      }
      Pause.of(PERIOD);
    }
    out.println("All data is in its place.");
  }

  /// @param ended the report of an earlier change, which says nothing about this one
  private Progress news(Optional<Progress> ended) {
    for (int look = 0; look < MAX_LOOKS_WITHOUT_NEWS; look++) {
      Optional<Progress> now = progress();
      if (now.isPresent() && !now.equals(ended)) {
        return now.get();
      }
      Pause.of(PERIOD);
    }
    throw new UserMistake(
        "the proxy knows nothing of the change, as after a restart. To go on: martlet cluster apply");
  }

  private Optional<Progress> progress() {
    return api.get(MachineRequests.MACHINES, new Paging("", Optional.of(1))).machines().progress();
  }

  private static String line(Progress now) {
    Progress.Figures done = now.figures();
    return "  step %s of %s; %s of %s copied; %s to go through"
            .formatted(
                done.step(),
                done.steps(),
                Words.size(done.copied()),
                Words.size(done.bytes()),
                Words.count(done.partitions(), "partition", "partitions"))
        + now.reasons().stream().map(why -> "; " + Sheet.shown(why)).collect(Collectors.joining());
  }
}
