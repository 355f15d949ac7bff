package org.martlet.replicator.sweep;

import java.util.Set;
import org.martlet.common.fragment.LastScan;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.json.Lenient;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.recon.DevicesReport;
import tools.jackson.core.JacksonException;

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

  /// Whether the device still takes bodies.
  default boolean hasRoom() throws ReplicaFault {
    return true;
  }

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

      @Override
      public boolean hasRoom() throws ReplicaFault {
        Response response =
            calls.send(0, Request.withoutBody("GET", DevicesReport.PATH, new Headers()));
        return calls
            .decoded(response, 8 << 20, ScanNotes::report)
            .device(calls.device())
            .filter(own -> Set.of("low_space", "full").contains(own.state()))
            .isEmpty();
      }
    };
  }

  /// Other devices of the server may be missing or silent, and then lack most fields.
  private static DevicesReport report(DeviceCalls.Answer answer) {
    try {
      return Lenient.read(answer.body(), DevicesReport.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("it is no report of devices", e);
    }
  }
}
