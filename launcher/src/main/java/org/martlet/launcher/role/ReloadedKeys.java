package org.martlet.launcher.role;

import java.util.Set;
import org.martlet.common.config.SettingKey;

/// The keys that take effect when a running process reads its files again. The samples in `etc/`
/// mark them as "(reloaded)". The name of a table means all keys in it.
public final class ReloadedKeys {
  static final Set<String> CLUSTER =
      Set.of(
          "cluster.secret",
          "cluster.other_secret",
          "cluster.digest_key",
          "cluster.sealing_key",
          "cluster.other_sealing_key",
          "tls",
          "log.level",
          "log.levels",
          "log.storage_access",
          "log.repeat_lines",
          "log.repeat_interval");

  static final Set<String> PROXY =
      Set.of(
          "client_api.access_log",
          "client_api.reveal_sensitive_prefix",
          "backend.error_suppression_limit",
          "backend.error_suppression_interval",
          "read_only",
          "identity",
          "tempauth");

  static final Set<String> BACKGROUND =
      Set.of(
          "replication.bytes_per_second",
          "replication.bytes_per_second_between_regions",
          "replication.requests_per_second");

  private ReloadedKeys() {}

  /// Whether a change of this key needs no restart.
  public static boolean isReloaded(SettingKey key) {
    Set<String> marked =
        switch (key.role()) {
          case CLUSTER -> CLUSTER;
          case PROXY_SERVER -> PROXY;
          case REPLICATOR -> BACKGROUND;
          case OBJECT_SERVER, CONTAINER_SERVER -> Set.of();
        };
    return covers(marked, key.path());
  }

  /// Whether a key is marked, or is in a marked table.
  static boolean covers(Set<String> marked, String key) {
    return marked.stream()
        .anyMatch(
            name -> key.equals(name) || key.startsWith(name + ".") || key.startsWith(name + "["));
  }
}
