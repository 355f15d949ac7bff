package org.martlet.control.cluster;

import java.util.Map;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingWatcher;
import org.martlet.common.runtime.Version;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Pending;

/// Records each ring and each record that a process puts in force, however it has come.
public final class ClusterAudit {
  private ClusterAudit() {}

  /// The first entry names the rings at the start: they may have changed while no server ran.
  public static void start(Cluster cluster, AuditLog log) {
    AuditEntry start = AuditEntry.change("server:Start", "").detail("version", Version.text());
    cluster.forEachRing((name, ring) -> ring.onChange(loaded -> log.record(entry(name, loaded))));
    for (Map.Entry<String, RingWatcher> ring : cluster.inbox().rings().entrySet()) {
      start.detail(ring.getKey() + "_ring", ring.getValue().loaded().ring().version());
    }
    log.record(start);
    cluster.layoutCopy().onChange(layout -> log.record(entry(layout)));
  }

  private static AuditEntry entry(String name, RingFile.Loaded loaded) {
    return AuditEntry.change("ring:Load", name)
        .detail("version", loaded.ring().version())
        .detail("devices", loaded.ring().devices().size())
        .detail("md5", loaded.md5());
  }

  private static AuditEntry entry(Layout layout) {
    return AuditEntry.change("cluster:Load", "")
        .detail("version", layout.revision())
        .detail("machines", String.join(",", layout.members().stream().map(Member::name).toList()))
        .detail("pending", String.join("; ", Pending.of(layout).lines()));
  }

  static void pulled(String ring, RingPuller.Look look, AuditLog log) {
    if (look.result() == RingPuller.Result.TAKEN) {
      String withoutPassword = look.words().replaceFirst("//[^/]*@", "//");
      log.record(AuditEntry.change("ring:Pull", ring).detail("fetched", withoutPassword));
    }
  }
}
