package org.martlet.console;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.ClusterFacts;
import tools.jackson.databind.json.JsonMapper;

/// A cluster without servers, which repeats what it is asked.
final class SilentCluster implements ClusterFacts {
  @Override
  public ClusterChanges changes() {
    throw new IllegalArgumentException("it has no machines");
  }

  @Override
  public byte[] status() throws IOException {
    throw new IOException("no server answers");
  }

  @Override
  public byte[] lately() {
    return "{}".getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public byte[] log(String text) {
    return JsonMapper.shared().writeValueAsBytes(Map.of("text", text));
  }

  @Override
  public byte[] logLevels(String server) {
    return JsonMapper.shared().writeValueAsBytes(Map.of("server", server));
  }

  @Override
  public byte[] setLogLevel(String server, String logger, String level, String user) {
    return JsonMapper.shared().writeValueAsBytes(List.of(server, logger, level, user));
  }

  @Override
  public byte[] accounts() {
    return lately();
  }

  @Override
  public byte[] someAccounts() {
    return lately();
  }

  @Override
  public byte[] ring(String name, List<String> weights) {
    return JsonMapper.shared().writeValueAsBytes(Map.of("ring", name, "weights", weights));
  }

  @Override
  public void resumeReplication(String user) throws IOException {
    throw new IOException("no server answers " + user);
  }

  @Override
  public byte[] pushRings(String user) throws Refused {
    throw new Refused("data still moves");
  }

  @Override
  public byte[] apply(RingOrder order, String user) throws Refused {
    if (order.version() == 1) {
      throw new Refused("the ring has changed");
    }
    return JsonMapper.shared().writeValueAsBytes(Map.of("order", order, "user", user));
  }

  @Override
  public byte[] where(String path) {
    if (path.isEmpty()) {
      throw new IllegalArgumentException("this is not a path");
    }
    return JsonMapper.shared().writeValueAsBytes(Map.of("path", path));
  }
}
