package org.martlet.cli.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.terminal.LastCopy;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.disk.Bay;
import org.martlet.control.machine.Disks;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet disk replace`.
@Command(
    name = "replace",
    mixinStandardHelpOptions = true,
    description = {
      "Put an empty disk in the place of a dead one.",
      "It keeps the name, so no ring changes, and the other replicas fill it. No data is erased."
    })
final class ReplaceDiskCommand extends DiskCommand {
  @Parameters(index = "0", paramLabel = "DISK", description = DISK)
  private String disk = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DIR",
      description = "Where the new disk is mounted; default: where the old one was.")
  private @Nullable Path directory;

  @Option(names = "--no-mount-check", description = ANY_DIRECTORY)
  private boolean anyDirectory;

  @Option(names = "--force", description = LastCopy.FORCE)
  private boolean force;

  @Override
  void run(Workshop here) throws IOException {
    Bay bay = here.bays().called(disk);
    Path place = directory == null ? bay.directory() : directory;
    boolean works = here.servers().state(bay) instanceof LocalServers.State.Served;
    boolean stays = bay.isAt(place) && works && isDevice(bay);
    if (!bay.isAt(place)) {
      checkDispensable(here, bay, place, works);
    } else if (!stays && holdsData(bay)) {
      throw stillThere(here, bay);
    }
    here.install(place, Optional.of(bay), anyDirectory, force);
    if (stays) {
      here.out()
          .println("It works, so it stays. To swap it, first: martlet disk close " + bay.name());
    }
  }

  private static void checkDispensable(Workshop here, Bay bay, Path place, boolean works)
      throws IOException {
    boolean irreplaceable = here.ringsOf(bay).hasSingleReplicas() && isDevice(bay);
    if (works || irreplaceable) {
      throw new UserMistake(
          "%1$s %2$s. To move its data: martlet disk add %3$s, then martlet disk remove %1$s. To give it up, first: martlet disk close %1$s, and unmount it"
              .formatted(bay.name(), works ? "works" : "has the only replica of its data", place));
    }
    here.bays().vacate(bay, here);
  }

  private static UserMistake stillThere(Workshop here, Bay bay) throws IOException {
    here.bays().vacate(bay, here);
    here.servers().close(bay);
    if (here.bays() instanceof HomeBays own) {
      // If this fails, the change of the secret that follows the swap must do.
      var _ = own.erase(bay.directory());
    }
    return new UserMistake(
        "the old disk is still in %1$s. Unmount it, mount an empty one there, and run this again. If it is sound: martlet disk add %1$s"
            .formatted(bay.directory()));
  }

  private static boolean isDevice(Bay bay) {
    try {
      return Disks.isDevice(bay.directory());
    } catch (IOException e) {
      return false;
    }
  }

  /// A disk that cannot be read is not the new one.
  private static boolean holdsData(Bay bay) {
    try {
      RealDisk files = new RealDisk();
      return files.exists(bay.directory())
          && files.list(bay.directory()).contains("device.json")
          && DeviceIdentity.isUsed(files, bay.directory());
    } catch (IOException e) {
      return true;
    }
  }
}
