package org.martlet.replicator.run;

import java.util.Optional;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.roots.Roots;

/// The root digests of one local device and its peers in one space, as their servers had them a
/// moment ago. A pass asks a device itself for whatever is unknown here.
///
/// - Errors: a [LocalFault] only if the caller is interrupted while it waits for a server.
/// - Threads: any that may block.
public interface KnownRoots {
  /// Knows nothing.
  KnownRoots NONE =
      new KnownRoots() {
        @Override
        public Optional<Roots> own() {
          return Optional.empty();
        }

        @Override
        public Optional<Roots> of(RingDevice primary) {
          return Optional.empty();
        }

        @Override
        public KnownRoots again() {
          return this;
        }
      };

  /// All that the local device has.
  Optional<Roots> own() throws LocalFault;

  /// Complete for the partitions of which both devices are primaries.
  Optional<Roots> of(RingDevice primary) throws LocalFault;

  /// The same a moment later, when the writes that were on their way have arrived.
  KnownRoots again();
}
