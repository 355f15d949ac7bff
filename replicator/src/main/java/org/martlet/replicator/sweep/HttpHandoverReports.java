package org.martlet.replicator.sweep;

import java.util.HashSet;
import java.util.Set;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Departure;
import org.martlet.replicator.run.Space;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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

  static Report read(byte[] json, String ring) {
    try {
      JsonNode root = JsonMapper.shared().readTree(json);
      JsonNode current = root.path("rings").path(ring);
      long version = current.path("version").asLong(-1);
      Set<String> settled = new HashSet<>();
      Set<String> unsettled = new HashSet<>();
      Set<String> delivered = new HashSet<>();
      for (JsonNode holding : root.path("holdings")) {
        if (holding.path("space").asString("").equals(ring)) {
          String device = holding.path("device").asString("");
          boolean isCurrent = holding.at("/ring/version").asLong(-1) == version;
          boolean done = isCurrent && holding.at("/ring/settled").asBoolean(false);
          (done ? settled : unsettled).add(device);
          if (!done && isCurrent && holding.at("/ring/delivered").asBoolean(false)) {
            delivered.add(device);
          }
        }
      }
      Set<Endpoint> former = new HashSet<>();
      for (JsonNode server : current.path("former_servers")) {
        former.add(new Endpoint(server.path("ip").asString(""), server.path("port").asInt(0)));
      }
      return new Report(
          version,
          settled,
          unsettled,
          former,
          current.path("complete").asBoolean(true),
          delivered,
          Departure.parse(current));
    } catch (JacksonException e) {
      throw new IllegalArgumentException("not the JSON of replication", e);
    }
  }
}
