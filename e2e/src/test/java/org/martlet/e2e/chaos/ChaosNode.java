package org.martlet.e2e.chaos;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.machine.RoleMachine;

/// One storage node of a [ProbeCluster].
///
/// @param servers one, or one for objects and one for listings
/// @param medium the disk of its first device
record ChaosNode(List<RoleMachine> servers, Medium medium, ClusterFiles files) {
  MartletProcess process(String role) {
    return servers.stream().filter(one -> one.role().equals(role)).findAny().orElseThrow().server();
  }

  /// Starts what is not running and does not wait.
  void launch(Map<String, String> environment) {
    servers.forEach(server -> server.launch(environment));
  }

  void kill() {
    servers.forEach(RoleMachine::kill);
  }

  /// Kills it, and puts an empty disk in the place of its first one.
  void wipe() throws IOException {
    kill();
    medium.replace();
    files.initDevices(List.of(medium.path()));
  }
}
