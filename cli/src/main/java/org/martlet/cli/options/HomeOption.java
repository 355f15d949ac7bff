package org.martlet.cli.options;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.Homes;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Option;

/// The home of a command.
public final class HomeOption {
  @Option(
      names = "--home",
      paramLabel = "DIR",
      description = {
        "This machine's home directory. Default: MARTLET_HOME, else /var/lib/martlet, else martlet-home on its disks."
      })
  private @Nullable Path home;

  private Homes homes() {
    return new Homes(
        Optional.ofNullable(home)
            .or(
                () ->
                    Optional.ofNullable(System.getenv("MARTLET_HOME"))
                        .filter(text -> !text.isEmpty())
                        .map(Path::of)),
        Path.of("/"));
  }

  /// Whether a home is the one that `martlet.service` serves.
  public static boolean isInstalled(Home home) {
    return new Homes(Optional.empty(), Path.of("/")).installed().root().equals(home.root());
  }

  /// The home of the machine that a disk belongs to. Writes nothing.
  public static Optional<Home> ofDisk(Path disk) {
    return HomeCopies.newest(List.of(disk))
        .map(HomeCopies::original)
        .or(() -> new HomeOption().find().filter(home -> home.machine().diskAt(disk).isPresent()));
  }

  /// Whether the command line has the option.
  public boolean isNamed() {
    return home != null;
  }

  /// The home that the option or the variable names. It need not exist.
  public Optional<Home> given() {
    return homes().given();
  }

  /// The home of this machine, if it has one. Its damaged files are mended first.
  public Optional<Home> find() {
    return homes().find().map(HomeCopies::mendedIfChanged).filter(Home::exists);
  }

  /// @throws UserMistake if this machine has no home that this user can read
  public Home existing() {
    return find()
        .orElseThrow(
            () ->
                new UserMistake(
                    given()
                            .map(named -> named.root() + " is not a home that you can read")
                            .orElse("this machine has no home that you can read")
                        + ": run this as root or as the server's user, or name the home with --home."
                        + " To set a machine up: martlet serve DIR, or martlet cluster init"));
  }

  /// The home of a machine with these disks, if there are any. Writes nothing.
  ///
  /// @throws UserMistake if there is none
  public Home existing(List<Path> disks) {
    if (disks.isEmpty()) {
      return existing();
    }
    return Optional.of(homes().choose(disks))
        .filter(Home::exists)
        .orElseThrow(
            () ->
                new UserMistake(
                    "these disks have no machine yet: it is set up at the first start"));
  }

  /// The home of a machine with these disks, or the place for a new one.
  ///
  /// @param disks if there are none, the home must exist
  public Home of(List<Path> disks) throws IOException {
    return disks.isEmpty() ? existing() : homes().of(disks);
  }
}
