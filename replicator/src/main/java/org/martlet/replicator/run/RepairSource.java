package org.martlet.replicator.run;

import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.PolledQueue;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.Repairs;

/// The repairs that a device needs before a pass finds them.
public interface RepairSource {
  /// The repairs after one that was read before, oldest first.
  ///
  /// @param after the id of the last one read, 0 to begin
  /// @param limit how many at most
  Repairs repairs(long after, int limit) throws ReplicaFault;

  /// Whether it is certain that [#repairs] would answer as it has done before. Does not block.
  default boolean hasNoNews(long after, int limit) {
    return false;
  }

  /// Asks a device over HTTP.
  ///
  /// - Source: docs/internals/protocol/replication.md.
  static RepairSource over(DeviceCalls calls) {
    return new RepairSource() {
      @Override
      public Repairs repairs(long after, int limit) throws ReplicaFault {
        return calls.poll(
            PolledQueue.REPAIRS,
            "GET",
            target(after, limit),
            1 << 20,
            answer -> answer.json(Repairs.class));
      }

      @Override
      public boolean hasNoNews(long after, int limit) {
        return calls.isUnchanged(PolledQueue.REPAIRS, target(after, limit));
      }
    };
  }

  private static String target(long after, int limit) {
    return "/replication/repairs?after=" + after + "&limit=" + limit;
  }
}
