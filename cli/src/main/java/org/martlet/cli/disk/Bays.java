package org.martlet.cli.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;
import org.martlet.control.disk.Bay;
import org.martlet.control.operator.UserMistake;

/// How a machine knows its disks: by its home, or by the directories below its servers' root.
sealed interface Bays permits HomeBays, RootBays {
  List<Bay> all() throws IOException;

  /// The object server's address, by which the cluster's record knows the machine.
  Endpoint machine();

  /// Whether an empty directory without a mount is more likely a missing disk than a new one.
  boolean expectsMounts() throws IOException;

  /// Makes an empty directory a device that the servers own and find. A device that the machine
  /// knows stays as it is.
  ///
  /// @param instead the bay that it takes; empty for its own, which may be a new one
  /// @throws UserMistake if the directory cannot be used; nothing was changed then
  Bay take(Path directory, Optional<Bay> instead) throws IOException;

  /// Moves from a disk what the running servers need beside its data.
  ///
  /// @throws UserMistake if they cannot let go of this disk while they run
  void vacate(Bay bay, Workshop here) throws IOException;

  /// Forgets a disk that is closed, and in no ring.
  ///
  /// @param isDead whether the operator has given it up
  /// @return what is left for the operator to do
  String forget(Bay bay, boolean isDead) throws IOException;

  /// @throws UserMistake if the machine has no disk with this name or directory
  default Bay called(String disk) throws IOException {
    List<Bay> all = all();
    List<Bay> found = all.stream().filter(bay -> bay.isCalled(disk)).toList();
    if (found.size() != 1) {
      throw new UserMistake(
          (found.isEmpty()
                  ? disk + " is not a disk of this machine, which has "
                  : "several disks are called " + disk + ", so name a directory: ")
              + (found.isEmpty() ? all : found)
                  .stream()
                      .map(bay -> bay.name() + " (" + bay.directory() + ")")
                      .collect(Collectors.joining(", ")));
    }
    return found.getFirst();
  }
}
