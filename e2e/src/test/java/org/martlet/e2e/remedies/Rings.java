package org.martlet.e2e.remedies;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import org.martlet.e2e.RingBuilding;

/// Builders and rings in a directory, as an operator makes them with `martlet ring-builder`.
record Rings(Path directory) {
  void run(String ring, String... command) {
    List<String> words = new ArrayList<>(List.of(command));
    words.addFirst(directory.resolve(ring + ".builder").toString());
    RingBuilding.run(words);
  }

  /// Three replicas on all disks, with a zone for each machine.
  void create(String ring, int port, List<MountedMachine> machines) {
    run(ring, "create", "6", "3", "0");
    for (MountedMachine machine : machines) {
      for (Disk disk : machine.disks()) {
        int zone = machines.indexOf(machine) + 1;
        String device = "r1z%d-%s:%d/%s".formatted(zone, machine.address(), port, disk.name());
        run(ring, "add", device, "100");
      }
    }
    run(ring, "rebalance");
  }

  /// Rebalances until no replica has to move.
  void setWeight(String ring, int weight, MountedMachine... machines) {
    for (MountedMachine machine : machines) {
      run(ring, "set_weight", "--yes", machine.address(), Integer.toString(weight));
    }
    for (int replica = 0; replica < 3; replica++) {
      run(ring, "pretend_min_part_hours_passed");
      run(ring, "rebalance", "--force");
    }
  }

  Path file(String ring) {
    return directory.resolve(ring + ".ring.gz");
  }

  void copy(String ring, MountedMachine to) throws IOException {
    Path rings = Files.createDirectories(to.etc().resolve("rings"));
    Files.copy(file(ring), rings.resolve(ring + ".ring.gz"), StandardCopyOption.REPLACE_EXISTING);
  }

  /// As if two operators had each changed a copy of one builder.
  static void changeUnderTheSameVersion(Path file) throws IOException {
    Ring ring = RingFile.read(file);
    int[][] rows = new int[ring.rows()][ring.partitionCount()];
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      List<DeviceId> devices = ring.assigned(new PartitionId(partition)).reversed();
      for (int row = 0; row < ring.rows(); row++) {
        rows[row][partition] = devices.get(row).value();
      }
    }
    RingFile.write(file, Ring.of(ring.partPower(), ring.devices(), rows, ring.version()));
  }
}
