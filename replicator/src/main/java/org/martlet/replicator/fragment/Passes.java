package org.martlet.replicator.fragment;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.run.Rounds;
import org.martlet.replicator.run.Routine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the passes of one [Site]: in each of the [Rounds], and at once after a new ring or when a
/// device is back.
///
/// - Threads: one calls [#step]; any may call the rest.
final class Passes {
  private static final Logger LOG = LoggerFactory.getLogger(Passes.class);
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final Site site;
  private final Routine routine;
  private @Nullable Ring lastRing;
  private Instant lastPass = Instant.EPOCH;
  private Duration pause = Duration.ZERO;

  /// The pause after a pass that has left or done work. It doubles, up to the interval.
  private Duration retry = LOOK;

  private boolean asksEverywhere;
  private long seenRecoveries;
  private String lastFault = "";
  private volatile @Nullable Ring collectedBy;
  private volatile boolean wanted;

  Passes(Site site) {
    this.site = site;
    this.routine =
        site.node()
            .rounds()
            .join(
                new Rounds.Member(
                    site.bodies().space(),
                    site.device().name(),
                    site.bodies().rings()::current,
                    site.device().isThis(),
                    peer -> site.health().isUp(peer),
                    site.node().stopped()));
  }

  Site site() {
    return site;
  }

  /// Whether fragments of this device may still lie where an earlier ring had them.
  boolean isNew(Ring ring) {
    return collectedBy != ring;
  }

  void passNow() {
    site.health().probeAll();
    wanted = true;
  }

  /// Whether a [#step] would make a pass.
  boolean isDue() {
    return hasNews(site.bodies().rings().current(), site.health().recoveries()) || isTime();
  }

  private boolean hasNews(Ring ring, long recoveries) {
    return wanted || ring != lastRing || recoveries != seenRecoveries;
  }

  private boolean isTime() {
    return site.node().rounds().haveTurnedSince(lastPass)
        || (isHurried() && site.hasPassed(pause, lastPass));
  }

  private boolean isHurried() {
    return pause.compareTo(site.node().interval()) < 0;
  }

  /// Does what is due now.
  ///
  /// @return when to call again
  Duration step() {
    Ring ring = site.bodies().rings().current();
    long recoveries = site.health().recoveries();
    Duration interval = site.node().interval();
    boolean hasNews = hasNews(ring, recoveries);
    if (hasNews) {
      wanted = false;
      retry = LOOK;
      asksEverywhere = true;
    } else if (!isTime()) {
      return LOOK;
    }
    lastRing = ring;
    seenRecoveries = recoveries;
    lastPass = site.now();
    FragmentPass.End end =
        pass(ring, hasNews || isHurried() || isNew(ring) ? Routine.NONE : routine);
    pause =
        switch (end) {
          case CUT -> Duration.ZERO;
          case WORKED, HINDERED -> retry;
          case QUIET -> interval;
        };
    retry = Comparators.min(retry.multipliedBy(2), interval);
    return pause.isZero() ? pause : LOOK;
  }

  private FragmentPass.End pass(Ring ring, Routine how) {
    try {
      FragmentPass pass = new FragmentPass(site, ring, isNew(ring));
      FragmentPass.End end = pass.run(asksEverywhere, how);
      asksEverywhere = pass.expectsStrays();
      if (pass.hasCollected()) {
        collectedBy = ring;
      }
      lastFault = "";
      return end;
    } catch (LocalFault e) {
      failed(e);
      return FragmentPass.End.HINDERED;
    } finally {
      site.progress().idle();
    }
  }

  private void failed(LocalFault fault) {
    if (fault.fault().kind() == ReplicaFault.Kind.STOPPED) {
      return;
    }
    site.progress().failedLocally(fault);
    String message = String.valueOf(fault.getMessage());
    if (!message.equals(lastFault)) {
      LOG.warn(
          "repair passes over {} of {} end early: {}",
          site.bodies().space(),
          site.device().name(),
          message);
    }
    lastFault = message;
  }
}
