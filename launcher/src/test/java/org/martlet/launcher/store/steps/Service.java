package org.martlet.launcher.store.steps;

import java.util.List;
import java.util.regex.Pattern;
import org.martlet.launcher.store.world.Loop;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Trap;

/// All background work, by the names of its loops.
public enum Service {
  HORIZON("horizon", Feature.WEEKS, Trap.Sender.SERVICE),
  HINTS("replicator-(probe|catch-up|repair|hints)-.*", Feature.CUTS, Trap.Sender.REPAIR),
  REPLICATION("replicator-(probe|pass)-.*", Feature.ALWAYS, Trap.Sender.REPAIR),
  PREVIOUS_RINGS("previous-rings", Feature.RINGS, Trap.Sender.REPAIR),
  MIRROR("mirror (queues|gaps)", Feature.MIRROR, Trap.Sender.SERVICE),
  EXPIRER("expirer", Feature.EXPIRY, Trap.Sender.SERVICE),
  LIFECYCLE("lifecycle", Feature.RULES, Trap.Sender.SERVICE),
  TRANSITIONS("transitions", Feature.ERASURE, Trap.Sender.SERVICE),
  PART_REMOVER("part-remover", Feature.MULTIPART, Trap.Sender.SERVICE),
  SEGMENT_REMOVER("segment-remover", Feature.SEGMENTS, Trap.Sender.SERVICE),
  SWEEPER("sweeper", Feature.ERASURE, Trap.Sender.SERVICE),
  RECONCILER("reconciler", Feature.BUCKETS, Trap.Sender.SERVICE),
  HOUSEKEEPING(
      "account-reaper|inventory|unclaimed events|pin-remover",
      Feature.BUCKETS,
      Trap.Sender.SERVICE),
  SCRUBBING("audit-.*", Feature.DAMAGE, Trap.Sender.REPAIR),
  COMPACTION("compact-.*", Feature.RESTARTS, Trap.Sender.REPAIR),
  ENCRYPT_JOB("encrypt-stored", Feature.ENCRYPTION, Trap.Sender.JOB),
  MOVE_JOB("move-bodies", Feature.ERASURE, Trap.Sender.JOB),
  RESTORE_JOB("restore", Feature.RESTORE, Trap.Sender.JOB),
  IMPORT_JOB("import", Feature.IMPORT, Trap.Sender.JOB),
  MIRROR_JOB("mirror", Feature.MIRROR, Trap.Sender.JOB),
  REBUILDER("listing-rebuilder", Feature.LISTINGS, Trap.Sender.REPAIR),
  FSCK_JOB("fsck", Feature.LISTINGS, Trap.Sender.SERVICE);

  private final Pattern names;
  final Feature feature;
  final Trap.Sender sender;

  Service(String names, Feature feature, Trap.Sender sender) {
    this.names = Pattern.compile(names);
    this.feature = feature;
    this.sender = sender;
  }

  public boolean runs(Loop loop) {
    return names.matcher(loop.name()).matches();
  }

  List<Loop> on(List<Machine> machines) {
    return machines.stream()
        .flatMap(machine -> machine.loops().stream())
        .filter(this::runs)
        .toList();
  }

  /// Whether it removes what clients can see.
  boolean ages() {
    return this == EXPIRER || this == LIFECYCLE;
  }

  /// Whether it removes only in a second pass.
  boolean waitsForGrace() {
    return this == PART_REMOVER || this == SWEEPER;
  }

  /// The feature whose steps can overturn what it has judged.
  Feature rivals() {
    return ages()
        ? feature
        : this == PART_REMOVER || this == SEGMENT_REMOVER ? Feature.COPIES : Feature.ALWAYS;
  }
}
