package org.martlet.common.work;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;

/// The answer to `GET mirrors`: the queues of a device that are not empty.
///
/// @param wholeSince since when the device has lost nothing; empty until replication has filled it
public record MirrorQueues(List<Backlog> queues, Optional<Timestamp> wholeSince) {
  public static final String PATH = "/replication/mirrors";
  public static final int MAX_BYTES = 32 << 20;

  /// @param policy that of the oldest entry
  /// @param bytes of the new bodies
  /// @param oldest the position of the first entry
  /// @param newest no entry has a later position
  /// @param gap the id of the mark which says that entries were dropped
  public record Backlog(
      QueueId queue,
      int policy,
      long entries,
      long bytes,
      Timestamp oldest,
      Timestamp newest,
      Optional<String> gap) {}
}
