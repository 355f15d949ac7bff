package org.martlet.common.protocol;

import org.jspecify.annotations.Nullable;

/// The path of a request between replicas: `/DEVICE/replication/WHAT`.
public record PeerPath(String device, String what) {
  private static final String PREFIX = "/replication/";

  /// Null if the path is of another kind.
  public static @Nullable PeerPath of(String path) {
    int end = path.indexOf('/', 1);
    boolean ours =
        end > 0 && path.startsWith(PREFIX, end) && path.indexOf('/', end + PREFIX.length()) < 0;
    return ours
        ? new PeerPath(path.substring(1, end), path.substring(end + PREFIX.length()))
        : null;
  }
}
