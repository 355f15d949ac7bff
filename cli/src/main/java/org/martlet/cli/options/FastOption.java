package org.martlet.cli.options;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.martlet.control.machine.FastDirectories;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Option;

/// The fast drives that the start of a machine names.
public final class FastOption {
  @Option(
      names = "--fast",
      paramLabel = "DIR",
      description = {
        "Keep indexes and listings on this SSD; repeat it for several. It can also be given later."
            + " See martlet disk fast."
      })
  private List<Path> drives = List.of();

  @Option(names = "--no-fast", description = "Move indexes and listings back to the disks.")
  private boolean none;

  /// Empty if the machine keeps those that it has.
  private Optional<List<Path>> drives() {
    if (none && !drives.isEmpty()) {
      throw new UserMistake("give --fast or --no-fast, not both");
    }
    return none || !drives.isEmpty() ? Optional.of(drives) : Optional.empty();
  }

  /// Finds mistakes before a new machine is set up.
  public void check(List<Path> disks) throws IOException {
    FastDirectories.check(drives().orElse(List.of()), disks);
  }

  public void applyTo(Home home) throws IOException {
    Optional<List<Path>> named = drives();
    if (named.isPresent()) {
      FastDirectories.follow(home, named.get());
    }
  }
}
