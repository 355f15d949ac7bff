package org.martlet.control.status;

import java.util.List;
import java.util.Map;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.storageservice.keystore.KeyWatch;

/// Tells of object devices whose disk format is not the newest.
final class FormatWarnings {
  private static final String FINALIZE = "martlet finalize";
  private static final Remedy RAISE =
      Remedy.anywhere("raise it when all servers are upgraded, and you will not go back", FINALIZE);

  private FormatWarnings() {}

  /// @param hasClasses whether a policy has erasure coding or a storage class
  static void find(Clues clues, boolean hasClasses, Findings found) {
    Map<String, Long> formats = clues.formats();
    List<String> older =
        formats.entrySet().stream()
            .filter(device -> device.getValue() < DeviceIdentity.ENCRYPTION_FORMAT)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    boolean hasMasterKey = !clues.keys().values().stream().allMatch(KeyWatch.Report.OFF::equals);
    if (older.isEmpty() || (older.size() == formats.size() && !hasMasterKey && !hasClasses)) {
      if (formats.values().stream().anyMatch(format -> format < DeviceIdentity.FORMAT_VERSION)) {
        found.add(
            Problem.NOT_FINALIZED,
            ClusterStatus.Level.NOTE,
            "disk format",
            "devices have a format below "
                + DeviceIdentity.FORMAT_VERSION
                + ", so the upgrade is not finished",
            RAISE);
      }
    } else if (older.size() == formats.size()) {
      found.add(
          Problem.NOT_FINALIZED,
          ClusterStatus.Level.NOTE,
          "disk format",
          "the devices have a format below 3, so encrypted writes are refused"
              + (hasClasses
                  ? ", bodies get no erasure coding, and storage classes have no effect"
                  : ""),
          RAISE);
    } else {
      found.add(
          Problem.OLDER_FORMAT,
          ClusterStatus.Level.WARNING,
          Findings.some(older),
          "an older disk format than the other devices: it refuses encrypted writes"
              + (hasClasses ? " and fragments" : ""),
          Remedy.anywhere(
              "raise it; in a cluster made by hand, also set format = 5 in cluster.toml for new devices",
              FINALIZE));
    }
  }
}
