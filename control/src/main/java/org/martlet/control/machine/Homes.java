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
        .or(() -> Optional.of(installed()).filter(Home::exists))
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
    Home home = choose(disks);
    Optional<Home> copy = HomeCopies.newest(disks);
    if (!home.exists() && copy.isPresent()) {
      if (copy.get().isServed()) {
        throw new UserMistake("another martlet serve is using " + copy.get().root());
      }
      HomeCopies.restore(copy.get(), home);
    }
    return home;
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

  /// A name of one of the disks, or of the home on it, stands for the newest home on all of them.
  private static Home given(Path path, List<Path> disks) {
    Home named = new Home(path);
    return disks.stream()
        .map(HomeCopies::on)
        .filter(
            home ->
                home.root().equals(named.root()) || home.root().equals(HomeCopies.on(path).root()))
        .findFirst()
        .map(home -> HomeCopies.newest(disks).orElse(home))
        .or(() -> HomeCopies.newest(List.of(path)).map(HomeCopies::original))
        .orElse(named);
  }

  private boolean isCopyOfInstalled(Home onDisk) {
    return isInstalled()
        && (installed().exists()
            ? installed().machine().id().equals(onDisk.machine().id())
            : HomeCopies.isCopy(onDisk));
  }

  /// An image has the directory, too, but no unit: what is written there ends with the container.
  private boolean isInstalled() {
    return Files.isWritable(installed().root())
        && (installed().exists() || UNITS.stream().map(system::resolve).anyMatch(Files::exists));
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
