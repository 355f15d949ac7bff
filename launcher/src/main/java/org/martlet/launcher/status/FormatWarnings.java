package org.martlet.launcher.status;

import java.util.List;
import java.util.Map;
import org.martlet.common.device.DeviceIdentity;

/// Tells of object devices whose disk format has no place for encrypted objects.
final class FormatWarnings {
  private static final String FINALIZE = "martlet finalize";

  private FormatWarnings() {}

  /// @param formats by `address device`
  static void find(Map<String, Long> formats, Findings found) {
    List<String> older =
        formats.entrySet().stream()
            .filter(device -> device.getValue() < DeviceIdentity.ENCRYPTION_FORMAT)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    if (older.isEmpty()) {
      return;
    }
    if (older.size() == formats.size()) {
      found.add(
          ClusterStatus.Level.NOTE,
          "disk format",
          "the devices have a format below 3, so encrypted writes are refused",
          Remedy.anywhere(
              "raise it when all servers are upgraded, and you will not go back", FINALIZE));
    } else {
      found.add(
          ClusterStatus.Level.WARNING,
          Findings.some(older),
          "an older disk format than the other devices: encrypted objects get no replica there",
          Remedy.anywhere(
              "set format = 3 in cluster.toml for new devices, and raise it", FINALIZE));
    }
  }
}
