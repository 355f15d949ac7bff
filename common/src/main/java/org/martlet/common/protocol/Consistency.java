package org.martlet.common.protocol;

/// What happens to a request when no majority of a name's primaries answers. While one does, there
/// is no difference.
public enum Consistency {
  /// The request fails with 503. No read is ever stale.
  STRONG,

  /// Writes go to handoffs, and reads take what they find. Reads may be stale until replication has
  /// caught up.
  AVAILABLE
}
