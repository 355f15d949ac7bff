package org.martlet.launcher.role;

import java.time.Instant;
import java.util.Optional;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.log.ProcessLog;

/// Does to an import what a storage node does after `hold_limit`.
public final class AgedImports {
  private AgedImports() {}

  public static void stop(Cluster cluster, ObjectPath bucket) throws Exception {
    var memory = new KeyValueConfig(ByteSize.ofMiB(16), ByteSize.ofMiB(8), 2, 64);
    try (var runtime = new SharedRuntime(memory, cluster, ProcessLog.quiet(), AuditConfig.DEFAULT);
        var service = ProxyService.storageOfNode(Optional.empty(), cluster, runtime)) {
      service.imports().limit(CopyCase.caller(), bucket, Timestamp.of(Instant.now()));
    }
  }
}
