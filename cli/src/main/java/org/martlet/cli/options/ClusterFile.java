package org.martlet.cli.options;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Homes;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The cluster of a command.
public final class ClusterFile {
  private static final Path EMBEDDED = Path.of("martlet-data", "etc", "cluster.toml");
  private static final Path INSTALLED = Path.of("/etc/martlet/cluster.toml");

  @Option(
      names = "--cluster",
      paramLabel = "FILE",
      description = {
        "The cluster's file. Default: that of a martlet up started here, else that in this"
            + " machine's home, else /etc/martlet/cluster.toml."
      })
  private @Nullable Path file;

  private boolean isChosen;

  @Mixin private HomeOption homes = new HomeOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  /// The file from the command line, or the most likely one. If there are several, it says once on
  /// standard error which one it has chosen.
  ///
  /// @throws UserMistake if there is none
  public Path path() {
    if (file == null) {
      file =
          homes.given().isPresent()
              ? homes.existing().clusterFile()
              : likeliest(EMBEDDED, homes.find(), INSTALLED, spec.commandLine().getErr());
    } else if (!isChosen && file.endsWith(DeviceIdentity.HOME + "/etc/cluster.toml")) {
      // A change of a copy would be lost.
      file =
          new Homes(Optional.of(file.resolveSibling("..")), Path.of("/"))
              .given()
              .orElseThrow()
              .clusterFile();
    }
    isChosen = true;
    return file;
  }

  /// Whether the command line names the file, or its home. Ask before [#path].
  public boolean isNamed() {
    return file != null || homes.isNamed();
  }

  /// The home in which that file lies, if it does.
  public Optional<Home> home() {
    return Optional.of(new Home(path().toAbsolutePath().resolveSibling(".."))).filter(Home::exists);
  }

  static Path likeliest(Path embedded, Optional<Home> home, Path installed, PrintWriter err) {
    List<Path> found = new ArrayList<>();
    Optional.of(embedded).filter(Files::exists).ifPresent(found::add);
    home.map(Home::clusterFile).ifPresent(found::add);
    // Beside a home, the package's sample has no rings, and is no cluster.
    if (ConfigFiles.isGiven(ConfigRole.CLUSTER, installed)
        && (found.isEmpty() || Files.exists(installed.resolveSibling("rings/object.ring.gz")))) {
      found.add(installed);
    }
    if (found.isEmpty()) {
      throw new UserMistake(
          "found no cluster that you can read: neither ./martlet-data, nor a home, nor "
              + installed
              + ". Run this as root or as the server's user, or name one with --home DIR or"
              + " --cluster FILE. To make one: martlet serve DIR");
    }
    if (found.size() > 1) {
      err.println(choice(found));
      err.flush();
    }
    return found.getFirst();
  }

  private static String choice(List<Path> found) {
    return "martlet: using the cluster of %s; for another one: %s"
        .formatted(
            found.getFirst(),
            found.stream().skip(1).map(f -> "--cluster " + f).collect(Collectors.joining(", or ")));
  }
}
