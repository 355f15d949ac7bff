package org.martlet.replicator.run;

import org.martlet.common.ring.Ring;

/// What spares a pass its requests if nothing has happened: it comes only because the interval is
/// over.
///
/// - Threads: that of the pass.
public interface Routine {
  /// For a pass that somebody waits for. It asks every device itself.
  Routine NONE =
      new Routine() {
        @Override
        public KnownRoots look(Ring ring) {
          return KnownRoots.NONE;
        }

        @Override
        public boolean owesNote() {
          return true;
        }

        @Override
        public void noted() {}
      };

  /// The digests by the partitions of a ring. Does not wait for the servers.
  KnownRoots look(Ring ring);

  /// Whether the pass must tell its device that it is in touch ([Replica#inTouch]).
  boolean owesNote();

  /// The device was told.
  void noted();
}
