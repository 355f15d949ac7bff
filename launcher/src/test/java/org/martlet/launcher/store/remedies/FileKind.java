package org.martlet.launcher.store.remedies;

import static org.martlet.launcher.store.remedies.Cell.Harm.AWAY;
import static org.martlet.launcher.store.remedies.Cell.Harm.FLIPPED;
import static org.martlet.launcher.store.remedies.Cell.Harm.GARBLED;
import static org.martlet.launcher.store.remedies.Cell.Harm.LOST;

import java.util.List;
import org.martlet.launcher.store.remedies.Cell.Harm;

/// What can be damaged on a disk.
enum FileKind {
  ENTRY_BODY("", FLIPPED),
  ENTRY_HEADER("", FLIPPED, GARBLED),
  ENTRY_NAME("", FLIPPED, GARBLED),

  /// The flipped bit lies in the first of the volume's two headers.
  VOLUME("", FLIPPED, AWAY, LOST),

  /// After a crash, no later volume and no index tells of it.
  NEWEST_VOLUME("", AWAY, LOST),
  BLOB("", FLIPPED, AWAY, LOST),
  FRAGMENT("", FLIPPED, AWAY, LOST),
  SUMMARIES("summaries/.*", FLIPPED, LOST),
  INDEX("index/.*", FLIPPED, LOST),
  LISTINGS("listings/.*", FLIPPED, LOST),
  NOTES("settings\\.log|object\\.uploads|\\w+\\.clock|\\w+\\.stamps-.", FLIPPED, LOST),
  LAST_PASS("[^/]*\\.last-pass", FLIPPED, LOST),
  IDENTITY("device\\.json", FLIPPED, LOST),
  KEY_FILE("martlet-home/keys/master-keys", FLIPPED, LOST),
  CLUSTER_FILE("martlet-home/etc/cluster\\.toml", FLIPPED, LOST),
  WHOLE_DISK(".*", LOST);

  /// The pattern of the paths below a disk. It is empty where the pieces of objects are hit.
  final String files;

  private final List<Harm> harms;

  FileKind(String files, Harm... harms) {
    this.files = files;
    this.harms = List.of(harms);
  }

  List<Harm> harmsIn(Topology topology) {
    boolean exists =
        switch (this) {
          case FRAGMENT -> topology.hasThreeDisks();
          // Without any of its disks, no site is left that could be asked.
          case WHOLE_DISK -> topology == Topology.ONE_OF_THREE;
          default -> true;
        };
    return exists ? harms : List.of();
  }

  boolean isInHome() {
    return this == KEY_FILE || this == CLUSTER_FILE;
  }
}
