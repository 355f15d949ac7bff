package org.martlet.objectserver.server.device;

import com.google.common.collect.Comparators;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.StoreFault;

/// Keeps two things apart on a server: that it commits a coded record for a proxy, and that it says
/// that no record names the body. The first ends at [CodedBody#commitBy], and the second begins
/// when those commits have ended.
///
/// - Bounds: one entry for each commit under way.
/// - Source: `docs/adr/0036-erasure-coding.md`.
/// - Threads: any.
public final class CommitGate {
  private final InstantSource clock;
  private final Multiset<BodyId> underWay = HashMultiset.create();

  /// The latest deadline that was found to have passed. The clock may be set back.
  private Instant closedUpTo = Instant.MIN;

  public CommitGate(InstantSource clock) {
    this.clock = clock;
  }

  /// Submits a record to its device.
  public interface Commit {
    CompletableFuture<MutationOutcome> submit() throws StoreFault;
  }

  /// @throws Refused 503 if it is too late
  public CompletableFuture<MutationOutcome> pass(CodedBody body, Commit commit) throws StoreFault {
    enter(body);
    try {
      return commit.submit().whenComplete((outcome, failure) -> leave(body));
    } catch (StoreFault | RuntimeException e) {
      leave(body);
      throw e;
    }
  }

  /// @throws Refused 503 if a manifest with this deadline comes too late
  public void mustBeInTime(Timestamp commitBy) {
    if (clock.instant().isAfter(commitBy.toInstant())) {
      throw new Refused(
          503, "This manifest was due by " + commitBy.toInstant() + ", so its parts may be gone");
    }
  }

  /// Whether no record of this body passes any more, and the index shows all that have passed.
  public synchronized boolean close(BodyId body, Instant commitBy) {
    if (!WitnessedClock.proven(clock).isAfter(commitBy)) {
      return false;
    }
    closedUpTo = Comparators.max(closedUpTo, commitBy);
    return !underWay.contains(body);
  }

  private synchronized void enter(CodedBody body) {
    if (clock.instant().isAfter(body.commitBy()) || !body.commitBy().isAfter(closedUpTo)) {
      throw new Refused(
          503,
          "The record of this coded body was due by "
              + body.commitBy()
              + ". Check the machines' clocks, and commit_window in cluster.toml");
    }
    underWay.add(body.id());
  }

  private synchronized void leave(CodedBody body) {
    underWay.remove(body.id());
  }
}
