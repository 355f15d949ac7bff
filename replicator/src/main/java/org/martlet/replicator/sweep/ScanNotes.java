package org.martlet.replicator.sweep;

import org.martlet.common.fragment.LastScan;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;

/// Where a device keeps the end of its last clean [Walk], so that a restart does not end the rest.
public interface ScanNotes {
  /// Keeps nothing.
  ScanNotes NONE =
      new ScanNotes() {
        @Override
        public LastScan last(int policy) {
          return new LastScan(0, 0);
        }

        @Override
        public void ended(int policy) {}
      };

  LastScan last(int policy) throws ReplicaFault;

  void ended(int policy) throws ReplicaFault;

  /// Those of a device, over HTTP.
  static ScanNotes over(DeviceCalls calls) {
    String path = "/replication/last-scan?policy=";
    return new ScanNotes() {
      @Override
      public LastScan last(int policy) throws ReplicaFault {
        return calls.get(path + policy, 1024, answer -> answer.json(LastScan.class));
      }

      @Override
      public void ended(int policy) throws ReplicaFault {
        calls.post(path + policy, new byte[0], 0, DeviceCalls.Answer::headers);
      }
    };
  }
}
