package org.martlet.common.mirror;

/// Where a mirror sends.
///
/// @param remote the operator's name of a remote, or a realm; empty for a bucket in the source's
///     own account
/// @param cluster of a realm; otherwise empty
/// @param account empty for the one that the remote's key finds
public record MirrorTarget(
    Kind kind, String remote, String cluster, String account, String bucket) {
  public enum Kind {
    MARTLET,
    S3,
    /// Container sync. It has no versions, and no [ReplicationStatus].
    SWIFT
  }

  /// For people.
  @Override
  public String toString() {
    if (kind == Kind.SWIFT) {
      return "//" + String.join("/", remote, cluster, account, bucket);
    }
    return remote.isEmpty() ? bucket : remote + ":" + bucket;
  }
}
