package org.martlet.control.status;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.martlet.common.mirror.InflowStatus;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.common.mirror.MirrorStatus;
import org.martlet.control.cluster.HealthConfig;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus.Level;

/// Mirrors whose sides do not converge. What a tenant can cause is only a note.
record MirrorWarnings(HealthConfig health, Instant now, Findings found) {
  private static final Duration LATE = Duration.ofMinutes(15);
  private static final String ABOUT = "mirrors";

  void find(MirrorOverview mirrors) {
    if (!mirrors.unknown().isEmpty() && !found.isHindered()) {
      found.add(
          Problem.NO_REPORT,
          Level.WARNING,
          ABOUT,
          "the state of the mirrors is unknown: " + mirrors.unknown(),
          Remedy.anywhere("ask a proxy directly", "martlet mirror status"));
    }
    mirrors.sending().forEach(this::find);
    mirrors.receiving().forEach(this::find);
  }

  private void find(MirrorStatus mirror) {
    Level level = mirror.remote().isEmpty() ? Level.NOTE : Level.WARNING;
    String name = "the mirror of " + mirror.bucket() + " to " + mirror.destination();
    String which = " " + JobWarnings.quoted(mirror.bucket()) + " --to " + mirror.id();
    if (mirror.state() == MirrorStatus.MirrorState.BROKEN) {
      found.add(
          Problem.MIRROR_BROKEN,
          level,
          ABOUT,
          name + " is broken, and sends nothing",
          Remedy.anywhere(
              "remove the bucket's replication, or start it again",
              "martlet mirror resync" + which));
      return;
    }
    delay(mirror)
        .ifPresent(
            delay ->
                found.add(
                    Problem.MIRROR_BEHIND,
                    level,
                    ABOUT,
                    name + delay,
                    Remedy.anywhere(
                        "the bucket keeps its tombstones meanwhile"
                            + limit()
                            + ". If the destination is lost, end that with martlet mirror break. Otherwise remove the cause: it goes on by itself, or at once with",
                        "martlet mirror retry" + which)));
    if (!mirror.refused().isEmpty()) {
      found.add(
          Problem.MIRROR_INCOMPLETE,
          Level.NOTE,
          ABOUT,
          name + " cannot send some versions, such as " + mirror.refused().getFirst().inWords(),
          Remedy.anywhere(
              "martlet mirror status with the bucket lists them. Remove the cause, and try again",
              "martlet mirror retry" + which));
    }
    if (mirror.differences() > 0) {
      found.add(
          Problem.MIRROR_INCOMPLETE,
          mirror.refused().isEmpty() ? level : Level.NOTE,
          ABOUT,
          name
              + " had missing or different versions at its last comparison: "
              + Words.count(mirror.differences()),
          Remedy.anywhere(
              "if the destination has lost them, martlet mirror resync sends them again. If it has removed them on purpose, martlet mirror retry ends this warning. To see them",
              "martlet mirror verify" + which));
    }
  }

  private Optional<String> delay(MirrorStatus mirror) {
    MirrorStatus.QueuedChanges backlog = mirror.backlog();
    return mirror
        .walk()
        .filter(walk -> !walk.waiting().isEmpty())
        .map(walk -> " is stuck. " + walk.waiting())
        .or(
            () ->
                mirror
                    .walk()
                    .flatMap(walk -> overdue(walk.since()))
                    .map(" has had no complete walk for "::concat))
        .or(
            () ->
                Optional.of(
                        " is behind: "
                            + Words.count(
                                backlog.changes(),
                                "change waits, for ",
                                "changes wait, the oldest for ")
                            + Words.duration(backlog.oldestSeconds()))
                    .filter(any -> backlog.oldestSeconds() > LATE.toSeconds()));
  }

  private void find(InflowStatus inflow) {
    overdue(inflow.heldSince())
        .ifPresent(
            time ->
                found.add(
                    Problem.MIRROR_SOURCE_SILENT,
                    Level.WARNING,
                    ABOUT,
                    "a source of "
                        + inflow.bucket()
                        + " has not been complete for "
                        + time
                        + ": the bucket keeps its tombstones for it"
                        + limit(),
                    Remedy.anywhere(
                        "look at martlet status there. If that site is lost, take no more copies from it",
                        "martlet mirror dismiss "
                            + JobWarnings.quoted(inflow.bucket())
                            + " --from "
                            + inflow.id())));
  }

  private Optional<String> overdue(Instant since) {
    return Optional.of(Duration.between(since, now))
        .filter(time -> time.compareTo(health.mirrorWarning()) > 0)
        .map(time -> Words.duration(time.toSeconds()));
  }

  private String limit() {
    return ", and stops the mirror after "
        + Words.duration(health.holdLimit().toSeconds())
        + " (hold_limit)";
  }
}
