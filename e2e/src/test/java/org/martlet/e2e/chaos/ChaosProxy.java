package org.martlet.e2e.chaos;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.e2e.MartletProcess;

/// One proxy, on a machine of its own.
///
/// Threads: one at a time.
final class ChaosProxy implements AutoCloseable {
  private final int member;
  private final ClusterFiles files;
  private final Network network;
  private @Nullable MartletProcess process;

  ChaosProxy(int member, ClusterFiles files, Network network) {
    this.member = member;
    this.files = files;
    this.network = network;
  }

  int member() {
    return member;
  }

  String address() {
    return network.address(member) + ":" + network.ports().proxy();
  }

  String metricsAddress() {
    return network.address(member) + ":" + network.ports().metrics();
  }

  String url() {
    return "http://" + address();
  }

  MartletProcess process() {
    if (process == null) {
      throw new IllegalStateException("the proxy at " + address() + " was never started");
    }
    return process;
  }

  /// Starts it and does not wait.
  void launch(Map<String, String> environment) {
    String file = files.member(member).resolve("proxy-server.toml").toString();
    process = files.start(member, environment, "proxy-server", file);
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
