package org.martlet.e2e.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.common.runtime.Waiting;

/// The cluster of the probes, made by hand: proxies and storage nodes, each a process of its own.
///
/// Threads: one at a time.
final class ChaosCluster implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(180);

  private final Network network;
  private final ClusterFiles files;
  private final Backend backend;
  private final List<ChaosNode> nodes = new ArrayList<>();
  private final List<ChaosProxy> proxies = new ArrayList<>();

  private ChaosCluster(Network network, ClusterFiles files) {
    this.network = network;
    this.files = files;
    this.backend = new Backend(files.member(0).resolve("cluster.toml"), files.rings());
  }

  /// Writes all files, makes the devices, and starts every process.
  static ChaosCluster start(Path root, Network network, ClusterShape shape) throws IOException {
    return start(root, network, shape, Map.of());
  }

  /// @param variables replace keys of the files, at every start of every process
  static ChaosCluster start(
      Path root, Network network, ClusterShape shape, Map<String, String> variables)
      throws IOException {
    ClusterFiles files = new ClusterFiles(root, network, shape, variables);
    files.writeConfig();
    files.makeRings(shape.seed());
    ChaosCluster cluster = new ChaosCluster(network, files);
    try {
      List<Path> devices = new ArrayList<>();
      for (int n = 1; n <= shape.nodes(); n++) {
        Medium medium = Medium.directory(files.device(n, "d1"));
        cluster.nodes.add(new ChaosNode(n, files, medium, shape.separate()));
        devices.add(files.device(n, "d1"));
        devices.add(Files.createDirectories(files.device(n, "d2")));
      }
      files.initDevices(devices);
      cluster.nodes.forEach(node -> node.launch(Map.of()));
      shape.proxyMembers().forEach(m -> cluster.proxies.add(new ChaosProxy(m, files, network)));
      cluster.proxies.forEach(proxy -> proxy.launch(Map.of()));
      cluster.awaitWell();
      return cluster;
    } catch (IOException | RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
  }

  ClusterFiles files() {
    return files;
  }

  /// How many nodes there are.
  int size() {
    return nodes.size();
  }

  ChaosNode node(int number) {
    return nodes.get(number - 1);
  }

  /// @param number from 1
  ChaosProxy proxy(int number) {
    return proxies.get(number - 1);
  }

  /// Of the first proxy.
  String url() {
    return proxy(1).url();
  }

  Backend backend() {
    return backend;
  }

  /// Waits until every process is ready.
  ///
  /// @throws AssertionError if one ended by itself or does not come up
  void awaitWell() {
    Ports ports = network.ports();
    for (ChaosNode node : nodes) {
      for (int port : List.of(ports.object(), ports.container(), ports.account())) {
        awaitWell(network.address(node.number()) + ":" + port);
      }
    }
    proxies.forEach(proxy -> awaitWell(proxy.address()));
  }

  private void awaitWell(String address) {
    boolean well =
        Waiting.until(
            PATIENCE,
            () -> {
              nodes.forEach(ChaosCluster::mustLive);
              return backend.whyNotReady(address).isEmpty();
            });
    if (!well) {
      throw new AssertionError(
          "%s is not ready: %s; logs are in %s"
              .formatted(address, backend.whyNotReady(address).orElse("only now"), files.root()));
    }
  }

  private static void mustLive(ChaosNode node) {
    if (!node.isAlive()) {
      throw new AssertionError("node" + node.number() + " ended by itself, see " + node.log());
    }
  }

  @Override
  public void close() {
    proxies.forEach(ChaosProxy::close);
    nodes.forEach(ChaosNode::close);
    network.close();
  }
}
