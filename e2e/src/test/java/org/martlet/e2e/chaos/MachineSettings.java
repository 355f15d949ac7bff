package org.martlet.e2e.chaos;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;

/// Where the machines differ from the shipped settings. These are variables, which survive the loss
/// of a home.
final class MachineSettings {
  /// `commit_window`, unless the run is slowed down.
  static final int WINDOW_MILLIS = 12_000;

  /// Background work comes round within a round, and volumes fill up and are compacted.
  private static final Map<String, String> HURRIED =
      Map.ofEntries(
          Map.entry("REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS", "100"),
          Map.entry("REPLICATOR__REPLICATION__REQUESTS_PER_SECOND", "0"),
          Map.entry("REPLICATOR__EXPIRER__INTERVAL", "2 s"),
          Map.entry("REPLICATOR__EXPIRER__GRACE", "2 s"),
          Map.entry("REPLICATOR__ACCOUNT_REAPER__INTERVAL", "2 s"),
          Map.entry("REPLICATOR__RECONCILER__INTERVAL", "2 s"),
          Map.entry("OBJECT_SERVER__STORE__VOLUME_LIMIT", "16 MiB"),
          Map.entry("OBJECT_SERVER__STORE__INLINE_LIMIT", "64 KiB"),
          Map.entry("OBJECT_SERVER__STORE__COMPACTION_INTERVAL", "5 s"),
          Map.entry("OBJECT_SERVER__OUTBOX__INTERVAL", "1 s"),
          Map.entry("OBJECT_SERVER__OUTBOX__RETRY_MAX", "5 s"),
          Map.entry("OBJECT_SERVER__OUTBOX__BYPASS", "2 s"),
          Map.entry("CONTAINER_SERVER__REPORTS__INTERVAL", "1 s"));

  private MachineSettings() {}

  static Map<String, String> of(ChaosOptions options) {
    Map<String, String> keys = new HashMap<>(HURRIED);
    BiConsumer<String, Integer> stretch =
        (key, millis) -> keys.put(key, options.stretched(millis).toMillis() + " ms");
    stretch.accept("PROXY_SERVER__BACKEND__NODE_TIMEOUT", 10_000);
    stretch.accept("PROXY_SERVER__OBJECTS__STALL_TIMEOUT", 3_000);
    stretch.accept("REPLICATOR__REPLICATION__INTERVAL", 3_000);
    stretch.accept("CLUSTER__ERASURE__COMMIT_WINDOW", WINDOW_MILLIS);
    stretch.accept("CLUSTER__ERASURE__GRACE", 3_000);
    stretch.accept("CLUSTER__ERASURE__SWEEP_INTERVAL", 3_000);
    keys.put("CLUSTER__ERASURE__KEEP_UNREFERENCED", "0 s");
    keys.put(
        "CLUSTER__CLUSTER__CONSISTENCY", options.consistency().name().toLowerCase(Locale.ROOT));
    // The first warning about a request must not be one of those that are left out.
    keys.put("CLUSTER__LOG__REPEAT_LINES", "0");
    Map<String, String> variables = new HashMap<>(Map.of("MARTLET_HEAP", "256m"));
    keys.forEach((key, value) -> variables.put("MARTLET_" + key, value));
    if (Ext4Image.missing().isPresent()) {
      variables.putAll(MartletProcess.NO_RESERVE);
    }
    return variables;
  }
}
