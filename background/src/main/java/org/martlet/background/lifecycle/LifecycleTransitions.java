package org.martlet.background.lifecycle;

import java.time.InstantSource;
import java.util.Optional;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.common.lifecycle.Move;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.AgedObjects.Aged;

/// Applies the transitions of lifecycle rules. It is a service of its own, so that days of moving
/// hold up no expiration.
///
/// - Cost: devices do not list what has the class already, so no finished object is read again.
public final class LifecycleTransitions extends RuleService {
  private final DueMoves moves;

  /// @param devices of this node with containers
  public LifecycleTransitions(
      LifecycleConfig config,
      Backends backends,
      ClassMover mover,
      Iterable<LocalDevice<AgedSource>> devices,
      InstantSource clock) {
    super(
        "transitions",
        new LifecycleConfig(config.interval(), Math.min(DueMoves.MAX_AT_ONCE, config.atOnce(1))),
        backends,
        devices,
        clock);
    this.moves = new DueMoves(backends, majorities, mover);
  }

  @Override
  void work(Share share) throws ReplicaFault {
    for (Move move : share.rules.moves()) {
      Step<Aged> step =
          move.transition().isOfCurrent()
              ? object -> moves.moveCurrent(share.container, share.rules, object)
              : version -> moves.moveNoncurrent(share.container, share.rules, move, version);
      Optional<AgedSource.Wanted> wanted = share.queries(move.rule()).of(move);
      if (wanted.isPresent() && !share.eachListed(wanted.get(), step)) {
        return;
      }
    }
  }
}
