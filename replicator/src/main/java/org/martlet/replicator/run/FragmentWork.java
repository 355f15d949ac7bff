package org.martlet.replicator.run;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.martlet.common.peer.Budget;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.run.ReplicationStatus.HoldingStatus;

/// The repair of one device's fragments, as the [Replicator] runs it.
public interface FragmentWork {
  /// Makes the work when its device is added.
  interface Factory {
    FragmentWork create(Node node);
  }

  /// What the replicator of a node lends to the work.
  ///
  /// @param interval between the starts of two passes
  /// @param stopped whether to do nothing more
  record Node(
      Duration interval,
      InstantSource clock,
      NodeWorkers workers,
      Healths healths,
      Rounds rounds,
      BooleanSupplier stopped) {}

  /// Gives all users of a ring the same [PeerHealth], and probes its silent devices.
  interface Healths {
    PeerHealth of(Space space, Supplier<Ring> ring, Prober.Probe probe);
  }

  /// Steps by name, each for a thread of its own. A step returns when to repeat it.
  Map<String, Supplier<Duration>> loops();

  /// False if a step of that loop would do nothing now. Does not block.
  boolean hasWork(String loop);

  /// One for each space.
  List<HoldingStatus> passes(Budget.Waiting waiting);

  /// One for each space.
  List<FragmentStatus> status();

  /// Requests passes as soon as the current ones have ended.
  void passNow();
}
