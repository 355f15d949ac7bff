package org.martlet.replicator.sweep;

import java.util.HashSet;
import java.util.Set;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.replicator.run.Space;
import tools.jackson.core.JacksonException;

/// Reads the reports from `/recon/martlet/replication`.
public record HttpHandoverReports(CallEnvironment wire) implements HandoverReports {
  private static final int MAX_ANSWER = 8 << 20;

  @Override
  public Report of(Endpoint server, int policy) throws ReplicaFault {
    return new DeviceCalls(wire, server, "recon")
        .get(
            "/martlet/replication",
            MAX_ANSWER,
            answer -> read(answer.body(), Space.objects(policy).toString()));
  }

  @Override
  public HandoverSummary summary(Endpoint collector, int policy) throws ReplicaFault {
    return new DeviceCalls(wire, collector, "recon")
        .get(
            "/martlet/handovers?policy=" + policy,
            MAX_ANSWER,
            answer -> answer.json(HandoverSummary.class));
  }

  static Report read(byte[] json, String ring) {
    try {
      ReplicationReport report = Json.read(json, ReplicationReport.class);
      ReplicationReport.RingState current = report.ring(ring);
      Set<String> settled = new HashSet<>();
      Set<String> unsettled = new HashSet<>();
      Set<String> delivered = new HashSet<>();
      for (ReplicationReport.Holding holding : report.holdings()) {
        if (holding.space().equals(ring)) {
          boolean isCurrent = holding.ring().version() == current.version();
          boolean done = isCurrent && holding.ring().settled();
          (done ? settled : unsettled).add(holding.device());
          if (!done && isCurrent && holding.ring().delivered()) {
            delivered.add(holding.device());
          }
        }
      }
      Set<Endpoint> former = new HashSet<>();
      current.formerServers().forEach(one -> former.add(new Endpoint(one.ip(), one.port())));
      return new Report(
          current.version(),
          settled,
          unsettled,
          former,
          current.complete(),
          delivered,
          current.departed().stream().map(ReplicationReport.Departed::departure).toList(),
          current.held().keySet());
    } catch (JacksonException e) {
      throw new IllegalArgumentException("not the JSON of replication", e);
    }
  }
}
