package org.martlet.control.status;

/// The remedies that depend on how a cluster was set up.
public enum Remedies {
  /// Operators make the rings with `martlet ring-builder`.
  BY_HAND,
  /// The cluster has a record, and `martlet cluster apply` makes the rings.
  BY_RECORD;

  static final String APPLY = "martlet cluster apply";

  /// A disk as commands name it.
  record Disk(String host, String name, String directory) {}

  /// For a disk that is broken.
  Remedy replace(Disk disk) {
    return initialize(disk).after("mount an empty one in its place, and ");
  }

  /// For a disk that still serves. Its replicas may be needed, so it hands them over.
  Remedy retire(Disk disk) {
    return switch (this) {
      case BY_HAND ->
          Remedy.of(
              "add a new one to the rings, remove this one from them, and keep it until martlet ring wait has ended");
      case BY_RECORD ->
          Remedy.locally(
              "add a new one (martlet disk add DIR), and let this one hand over its data; run this on "
                  + disk.host(),
              "martlet disk remove " + disk.name());
    };
  }

  /// For one of several directories on the same file system.
  Remedy separate(String name) {
    return Remedy.of(
            switch (this) {
              case BY_HAND -> "add one to the rings, and remove " + name + " from them";
              case BY_RECORD ->
                  "add one (martlet disk add DIR), then run martlet disk remove " + name;
            })
        .after("if the data matters, give each a disk of its own: ");
  }

  /// For an empty disk.
  Remedy initialize(Disk disk) {
    return Remedy.locally("run this on " + disk.host(), "martlet disk replace " + disk.name());
  }

  /// How a server takes a disk again that is sound after all.
  String reopen(Disk disk) {
    boolean isKnown = !disk.directory().equals(Clues.Directory.UNKNOWN.path());
    return "run martlet disk add " + (isKnown ? disk.directory() : disk.name());
  }

  Remedy moreSpace() {
    return Remedy.of(
        switch (this) {
          case BY_HAND ->
              "free some space; or add disks or lower the weight, then rebalance and push the rings";
          case BY_RECORD ->
              "free some space; or add a disk (martlet disk add DIR) or a machine (martlet cluster invite), then run "
                  + APPLY;
        });
  }

  /// What to do if a machine does not come back.
  ///
  /// @param isCoded whether a policy has erasure coding, which needs a number of machines
  String giveUp(String machine, boolean isCoded) {
    return switch (this) {
      case BY_HAND -> "remove it from the rings";
      case BY_RECORD ->
          (isCoded
                  ? "let a new one join (martlet cluster invite) unless the others are enough for erasure coding, and "
                  : "")
              + "run martlet cluster remove %s --dead, then %s".formatted(machine, APPLY);
    };
  }

  /// For a ring that puts too much of a partition on one machine.
  Remedy spread() {
    return switch (this) {
      case BY_HAND ->
          Remedy.of(
              "add machines to the ring or even out their weights, then rebalance and push it");
      case BY_RECORD ->
          Remedy.anywhere("add machines if there are too few, and finish the change", APPLY);
    };
  }

  /// For object rings with too few replicas for a scheme.
  Remedy moreReplicas(String scheme) {
    return switch (this) {
      case BY_HAND ->
          Remedy.of(
              "if they should, raise the replicas of their object ring (set_replicas), then rebalance and push it");
      case BY_RECORD ->
          Remedy.anywhere("if they should, raise their replicas", APPLY + " --erasure " + scheme);
    };
  }

  String certificate() {
    return switch (this) {
      case BY_HAND ->
          "give it a valid certificate for its address from the cluster's authority; it reads the new file by itself";
      case BY_RECORD ->
          "check its clock, and restart it: if the cluster has its own authority, it makes a new certificate. Otherwise give it a valid one";
    };
  }

  Remedy awaitMove() {
    return switch (this) {
      case BY_HAND ->
          Remedy.anywhere("wait before you change the rings again", "martlet ring wait");
      case BY_RECORD -> Remedy.anywhere("this shows the progress, and finishes the change", APPLY);
    };
  }
}
