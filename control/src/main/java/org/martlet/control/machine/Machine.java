package org.martlet.control.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The content of `machine.json`.
///
/// @param id stays when the address changes
/// @param cluster the id of the cluster, as on its devices
/// @param zone empty if the machine is a zone of its own
/// @param fast the drives for indexes and listings, as the operator has named them
public record Machine(
    UUID id,
    String cluster,
    Network network,
    Optional<String> zone,
    List<MachineDisk> disks,
    List<Path> fast) {
  public Machine {
    fast = List.copyOf(fast);
    disks = List.copyOf(disks);
    if (disks.stream().map(MachineDisk::name).distinct().count() != disks.size()) {
      throw new IllegalArgumentException("two disks have the same name");
    }
  }

  /// Without a fast drive.
  public Machine(
      UUID id, String cluster, Network network, Optional<String> zone, List<MachineDisk> disks) {
    this(id, cluster, network, zone, disks, List.of());
  }

  public Machine withFast(List<Path> other) {
    return new Machine(id, cluster, network, zone, disks, other);
  }

  /// Its own directory on each fast drive, which other machines may share.
  public List<Path> fastDirectories() {
    return fast.stream().map(drive -> drive.resolve("martlet-" + id)).toList();
  }

  public Machine with(Network other) {
    return new Machine(id, cluster, other, zone, disks, fast);
  }

  public Machine inZone(Optional<String> other) {
    return new Machine(id, cluster, network, other, disks, fast);
  }

  public Optional<MachineDisk> disk(String name) {
    return disks.stream().filter(disk -> disk.name().equals(name)).findFirst();
  }

  public Optional<MachineDisk> diskAt(Path directory) {
    Path path = directory.toAbsolutePath().normalize();
    return disks.stream().filter(disk -> disk.path().equals(path)).findFirst();
  }

  /// Where its disks are mounted.
  public List<Path> paths() {
    return disks.stream().map(MachineDisk::path).toList();
  }

  /// Adds a disk, or replaces the one with its name.
  public Machine with(MachineDisk disk) {
    List<MachineDisk> all = new ArrayList<>(disks);
    all.replaceAll(known -> known.name().equals(disk.name()) ? disk : known);
    if (!all.contains(disk)) {
      all.add(disk);
    }
    return new Machine(id, cluster, network, zone, all, fast);
  }

  /// The same for a disk that may be in the directory of another one. That gets the directory which
  /// this one has left, or is forgotten if there is none.
  public Machine moving(MachineDisk disk) {
    Optional<MachineDisk> other = diskAt(disk.path()).filter(d -> !d.name().equals(disk.name()));
    if (other.isEmpty()) {
      return with(disk);
    }
    return disk(disk.name())
        .map(left -> with(new MachineDisk(other.get().name(), left.path(), other.get().device())))
        .orElseGet(() -> withoutDisk(other.get().name()))
        .with(disk);
  }

  public Machine withoutDisk(String name) {
    return new Machine(
        id,
        cluster,
        network,
        zone,
        disks.stream().filter(d -> !d.name().equals(name)).toList(),
        fast);
  }

  /// A name for a new disk in a directory: that of the directory, with a number if it is taken.
  public String nameFor(Path directory) {
    String own = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
    String base = MachineDisk.isName(own) ? own : "disk";
    String name = base;
    for (int number = 2; disk(name).isPresent(); number++) {
      name = base + "-" + number;
    }
    return name;
  }
}
