package org.martlet.cli.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.terminal.LastCopy;
import org.martlet.control.disk.Bay;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet disk add`.
@Command(
    name = "add",
    mixinStandardHelpOptions = true,
    description = {
      "Put mounted disks into service.",
      "A new disk gets data with martlet cluster apply. An empty one in the place of a known disk"
          + " is filled by the other replicas. A known disk that was closed is opened again."
          + " One from another machine of the cluster keeps its data."
    })
final class AddDiskCommand extends DiskCommand {
  @Parameters(paramLabel = "DIR", arity = "1..*", description = "Where the disk is mounted.")
  private List<String> disks = List.of();

  @Option(names = "--no-mount-check", description = ANY_DIRECTORY)
  private boolean anyDirectory;

  @Option(names = "--force", description = LastCopy.FORCE)
  private boolean force;

  @Override
  void run(Workshop here) throws IOException {
    for (String disk : disks) {
      Path directory =
          here.bays().all().stream()
              .filter(bay -> bay.name().equals(disk) && Files.notExists(Path.of(disk)))
              .map(Bay::directory)
              .findFirst()
              .orElse(Path.of(disk));
      here.install(directory, Optional.empty(), anyDirectory, force);
    }
  }
}
