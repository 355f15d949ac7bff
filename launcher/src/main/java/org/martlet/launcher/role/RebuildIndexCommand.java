package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import org.martlet.cli.device.DirectoriesCommand;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.log.ProcessLog;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.RecoveryReport;
import org.martlet.objectserver.store.engine.ClosedDevice;
import picocli.CommandLine.Command;

/// `martlet object-server rebuild-index`: rebuilds the index of devices that no server has open.
@Command(
    name = "rebuild-index",
    mixinStandardHelpOptions = true,
    description = {
      "Rebuild the index of devices from their volumes. Their server must be stopped.",
      "Lost objects whose bytes can be read again are restored, also from quarantine.",
      "The old index is moved to the device's quarantine directory."
    })
final class RebuildIndexCommand extends DirectoriesCommand {
  @Override
  public Integer call() {
    ProcessLog log = Logging.quiet();
    Cluster cluster = ServerFiles.cluster(clusterFile());
    try (SharedRuntime runtime =
        new SharedRuntime(KeyValueConfig.DEFAULT, cluster, log, AuditConfig.DEFAULT)) {
      return forEach(directory -> ": " + rebuilt(directory, cluster, runtime));
    }
  }

  private static String rebuilt(Path directory, Cluster cluster, SharedRuntime runtime)
      throws IOException {
    RecoveryReport report =
        ClosedDevice.rebuildIndex(
            DeviceStoreConfig.of(directory).forPartPower(ObjectService.partPower(cluster)),
            ObjectService.environment(
                cluster, runtime, new RejoinRule(true, cluster.reclaimAge())));
    String damage =
        report.damagedBytes() == 0
            ? ""
            : ", "
                + report.damagedBytes()
                + " bytes are damaged: run martlet status after the start";
    return "the index was rebuilt from " + report.records() + " records" + damage;
  }
}
