package org.martlet.proxyserver.usage;

import java.util.Optional;

/// The limits of an account or a bucket. What is empty is not limited; 0 lets nothing in.
public record Quota(Optional<Long> bytes, Optional<Long> objects) {
  public static final Quota NONE = new Quota(Optional.empty(), Optional.empty());
}
