package org.martlet.cli.device;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.terminal.LastCopy;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.health.Votes;
import org.martlet.control.log.Logging;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet rejoin-device`: servers refuse devices that were away for longer than the reclaim age.
/// With this command an operator decides what happens to the data on them.
@Command(
    name = "rejoin-device",
    mixinStandardHelpOptions = true,
    description = {
      "Let devices take part again that were away for longer than the reclaim age. Their servers"
          + " must be stopped.",
      "The other devices may have forgotten deletions that this one missed: it would bring the"
          + " deleted objects back. If the others have served meanwhile, use --discard-stale: they"
          + " then send the device everything that it should have. If all were away together,"
          + " their servers accept them when they hear each other. If they cannot, use --trust."
    },
    footer = {
      "",
      "The servers' messages and /recon/martlet/devices name the devices that need it."
    })
public final class RejoinDeviceCommand extends DirectoriesCommand {
  /// Exactly one of these must be given.
  private static final class Choice {
    @Option(
        names = "--discard-stale",
        required = true,
        description = {
          "Move the device's data to its directory quarantine/, and start with an empty device.",
          "The other replicas must be online. The server removes that data after quarantine_age, if fsck finds no damage."
        })
    private boolean discard;

    @Option(
        names = "--trust",
        required = true,
        description = {
          "Keep the device's data, and compare it with the others.",
          "This is right if nothing was deleted meanwhile, or if all devices were away together."
        })
    private boolean trust;
  }

  @ArgGroup(multiplicity = "1")
  private @Nullable Choice choice;

  @Option(names = "--force", description = LastCopy.FORCE)
  private boolean force;

  private final Disk disk = new RealDisk();

  @Override
  public Integer call() {
    Logging.quiet();
    String cluster = ServerFiles.clusterId(clusterFile());
    if (choice != null && choice.discard && !force) {
      Cluster known = ServerFiles.cluster(clusterFile());
      try (NodeClient client = new NodeClient(known, Duration.ofSeconds(30))) {
        LastCopy.refuse(Votes.ask(known, client).lastCopiesOffline());
      }
    }
    return forEach(directory -> rejoin(directory, cluster));
  }

  private String rejoin(Path directory, String cluster) throws IOException {
    DeviceIdentity.read(disk, directory, cluster);
    StaleDevice device = new StaleDevice(disk, directory);
    if (choice != null && choice.trust) {
      return device.trust(Instant.now()) == 0
          ? " was not refused: nothing was changed"
          : " takes part again with its data";
    }
    if (choice != null && choice.discard) {
      return " is empty now; its old data is in " + device.discard(Instant.now());
    }
    throw new IllegalStateException("nothing was chosen");
  }
}
