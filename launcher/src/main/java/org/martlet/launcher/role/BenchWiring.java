package org.martlet.launcher.role;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.disk.BlockDevices;
import org.martlet.control.bench.BenchPage;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.status.StorageNodes;
import org.martlet.objectserver.server.DeviceTable;
import org.martlet.objectserver.server.ObjectServerConfig;

/// Tells the page of `martlet bench` which disks and peers an object server has.
final class BenchWiring {
  private static final Duration ANSWER = Duration.ofSeconds(10);

  private BenchWiring() {}

  static BenchPage page(
      ObjectServerConfig config, DeviceTable devices, Cluster cluster, SharedRuntime runtime) {
    NodeClient client = NodeClient.over(runtime.client(), cluster, ANSWER);
    return new BenchPage(
        () -> drives(config, devices),
        new StorageNodes(cluster, ANSWER, client)::objectServers,
        client,
        cluster.signature(runtime.clock()));
  }

  private static List<BenchPage.Drive> drives(ObjectServerConfig config, DeviceTable devices) {
    List<BenchPage.Drive> drives = new ArrayList<>();
    for (String name : devices.answering()) {
      Path directory = config.devices().root().resolve(name);
      drives.add(
          new BenchPage.Drive(
              name, directory, false, () -> config.store().diskKind().at(directory)));
    }
    for (Path fast : config.devices().fast()) {
      drives.add(
          new BenchPage.Drive(fast.toString(), fast, true, () -> BlockDevices.SYSTEM.kindOf(fast)));
    }
    return drives;
  }
}
