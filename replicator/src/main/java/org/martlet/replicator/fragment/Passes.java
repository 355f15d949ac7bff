package org.martlet.replicator.fragment;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the passes of one [Site]: at the interval, and at once after a new ring or when a device
/// is back.
///
/// - Threads: one calls [#step]; any may call the rest.
final class Passes {
  private static final Logger LOG = LoggerFactory.getLogger(Passes.class);
  private static final Duration LOOK = Duration.ofSeconds(1);

  /// While a replicated policy has no bodies, other devices are asked only once in so many passes.
  private static final int IDLE_PASSES = 10;

  private final Site site;
  private @Nullable Ring lastRing;
  private Instant lastPass = Instant.EPOCH;
  private Duration pause = Duration.ZERO;

  /// The pause after a pass that has left or done work. It doubles, up to the interval.
  private Duration retry = LOOK;

  private int idlePasses;
  private boolean asksEverywhere;
  private long seenRecoveries;
  private String lastFault = "";
  private volatile @Nullable Ring collectedBy;
  private volatile boolean wanted;

  Passes(Site site) {
    this.site = site;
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

  /// Does what is due now.
  ///
  /// @return when to call again
  Duration step() {
    Ring ring = site.bodies().rings().current();
    long recoveries = site.health().recoveredSince(seenRecoveries).mark();
    if (wanted || ring != lastRing || recoveries != seenRecoveries) {
      retry = LOOK;
      idlePasses = 0;
      asksEverywhere = true;
    } else if (!site.hasPassed(pause, lastPass)) {
      return LOOK;
    }
    wanted = false;
    lastRing = ring;
    seenRecoveries = recoveries;
    lastPass = site.now();
    FragmentPass.End end = pass(ring);
    Duration interval = site.node().interval();
    pause =
        switch (end) {
          case CUT -> Duration.ZERO;
          case WORKED, HINDERED -> retry;
          case EMPTY, QUIET -> interval;
        };
    retry = Comparators.min(retry.multipliedBy(2), interval);
    return pause.isZero() ? pause : LOOK;
  }

  private FragmentPass.End pass(Ring ring) {
    try {
      if (idlePasses > 0
          && LocalFault.in(() -> site.local().digests(site.policy(), ring.partPower())).isEmpty()) {
        idlePasses--;
        return FragmentPass.End.EMPTY;
      }
      FragmentPass pass = new FragmentPass(site, ring, isNew(ring));
      FragmentPass.End end = pass.run(asksEverywhere);
      asksEverywhere = pass.expectsStrays();
      if (pass.hasCollected()) {
        collectedBy = ring;
      }
      idlePasses =
          end == FragmentPass.End.EMPTY && site.bodies().erasure().isEmpty() ? IDLE_PASSES - 1 : 0;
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
