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

  /// Asks a device over HTTP.
  ///
  /// - Source: docs/internals/protocol/replication.md.
  static RepairSource over(DeviceCalls calls) {
    return (after, limit) ->
        calls.poll(
            PolledQueue.REPAIRS,
            "GET",
            "/replication/repairs?after=" + after + "&limit=" + limit,
            1 << 20,
            answer -> answer.json(Repairs.class));
  }
}
