package org.martlet.common.ring;

import java.util.Optional;

/// What a ring must be like for its purpose.
@FunctionalInterface
public interface RingRule {
  RingRule ANY = ring -> Optional.empty();

  /// Why the ring cannot be used, and what to do; empty if it can.
  Optional<String> fault(Ring ring);
}
