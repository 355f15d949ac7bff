package org.martlet.control.machine;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.control.operator.UserMistake;

/// Finds the home of a machine.
///
/// @param named by the user: a home, or a disk that has one
/// @param system the root of the file system
public record Homes(Optional<Path> named, Path system) {
  private static final List<String> UNITS =
      Stream.of("usr/lib", "usr/local/lib", "lib", "etc")
          .map(place -> place + "/systemd/system/martlet.service")
          .toList();

  public Home installed() {
    return new Home(system.resolve("var/lib/martlet"));
  }

  /// The home that the user has named, whether it exists or not.
  public Optional<Home> given() {
    return named.map(path -> given(path, List.of()));
  }

  /// For a command: the named home, or one that exists in a usual place.
  public Optional<Home> find() {
    return given()
        .or(() -> Optional.of(installed()).filter(HomeCopies::isThere))
        .or(() -> HomeCopies.newest(usualDisks()).map(HomeCopies::original));
  }

  /// For a server with these disks: the home that it has, or else the place for a new one. A lost
  /// home is restored from a copy on the disks.
  ///
  /// @param disks at least one
  public Home of(List<Path> disks) throws IOException {
    if (named.isEmpty() && Home.isRoot() && Files.notExists(installed().root())) {
      makeInstalled();
    }
    Home home = HomeCopies.mended(choose(disks), disks);
    Optional<Home> copy = HomeCopies.newest(disks);
    if (!home.exists() && copy.isPresent()) {
      if (copy.get().isServed()) {
        throw new UserMistake("another martlet serve is using " + copy.get().root());
      }
      HomeCopies.restore(copy.get(), home);
    }
    return HomeCopies.isOnDisk(home) && home.exists() && !home.isWhole()
        ? HomeCopies.newest(disks.stream().filter(disk -> HomeCopies.on(disk).isWhole()).toList())
            .orElse(home)
        : home;
  }

  /// The package has made this directory for the user of its unit. If it was lost, the secrets
  /// would else go to a data disk, where only root could read them.
  private void makeInstalled() throws IOException {
    Optional<UserPrincipal> user = userOfService();
    if (user.isPresent()) {
      Path root = Files.createDirectories(installed().root());
      Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
      Files.setOwner(root, user.get());
    }
  }

  private Optional<UserPrincipal> userOfService() throws IOException {
    for (Path unit : UNITS.reversed().stream().map(system::resolve).toList()) {
      for (String line : Files.isRegularFile(unit) ? Files.readAllLines(unit) : List.<String>of()) {
        if (line.startsWith("User=")) {
          try {
            return Optional.of(
                unit.getFileSystem()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName(line.substring("User=".length()).strip()));
          } catch (UserPrincipalNotFoundException e) {
            return Optional.empty();
          }
        }
      }
    }
    return Optional.empty();
  }

  /// The same, but nothing is restored.
  public Home choose(List<Path> disks) {
    return named
        .map(path -> given(path, disks))
        .or(
            () ->
                HomeCopies.newest(disks)
                    .filter(home -> !isCopyOfInstalled(home))
                    .map(HomeCopies::original))
        .orElseGet(() -> isInstalled() ? installed() : HomeCopies.on(disks.getFirst()));
  }

  /// A name of a disk, or of a home or a copy on it, stands for the home of that disk's machine,
  /// also if the disk is dead or new.
  private Home given(Path path, List<Path> disks) {
    Home named = new Home(path);
    Path disk = HomeCopies.isOnDisk(named) ? named.root().resolveSibling("") : named.root();
    Home onDisk = HomeCopies.on(disk);
    if (disks.stream().anyMatch(one -> HomeCopies.on(one).root().equals(onDisk.root()))) {
      Home newest = HomeCopies.newest(disks).orElse(onDisk);
      return Optional.of(HomeCopies.original(newest)).filter(HomeCopies::isOnDisk).orElse(newest);
    }
    Optional<Home> found = HomeCopies.newest(List.of(disk));
    // A dead disk may still show the names of files that it cannot read.
    return found
        .filter(HomeCopies::isUsable)
        .or(() -> found.isEmpty() && HomeCopies.isThere(named) ? Optional.empty() : copyFor(disk))
        .or(() -> found)
        .map(HomeCopies::original)
        .orElse(named);
  }

  /// A copy of the home of the machine that has a disk, or has had its home there. It lies beside
  /// that disk or in a usual place.
  private Optional<Home> copyFor(Path disk) {
    return HomeCopies.newest(
        Stream.concat(list(disk.resolve("..").normalize(), "*").stream(), usualDisks().stream())
            .filter(
                other ->
                    HomeCopies.hasMovedFrom(HomeCopies.on(other), HomeCopies.on(disk))
                        || HomeCopies.machines(HomeCopies.on(other))
                            .anyMatch(machine -> machine.paths().contains(disk)))
            .toList());
  }

  private boolean isCopyOfInstalled(Home onDisk) {
    return isInstalled()
        && (HomeCopies.isThere(installed())
            ? HomeCopies.machineId(installed()).equals(HomeCopies.machineId(onDisk))
            : HomeCopies.isCopy(onDisk));
  }

  /// An image has the directory, too, but no unit: what is written there ends with the container.
  private boolean isInstalled() {
    return Files.isWritable(installed().root())
        && (HomeCopies.isThere(installed())
            || UNITS.stream().map(system::resolve).anyMatch(Files::exists));
  }

  /// `/data*`, `/data/*` and `/srv/martlet/*`.
  private List<Path> usualDisks() {
    return Stream.of(
            list(system, "data*"),
            list(system.resolve("data"), "*"),
            list(system.resolve("srv/martlet"), "*"))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Path> list(Path directory, String glob) {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
      entries.forEach(found::add);
    } catch (IOException e) {
      return List.of();
    }
    return found.stream().sorted().toList();
  }
}
