package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.martlet.common.config.ClusterValues;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.Trial;
import org.martlet.common.runtime.Failures;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.settings.SealedSettings;
import org.martlet.launcher.role.ServerProcess;
import org.martlet.storageservice.seal.SealingKeys;

/// A machine's copy of the cluster's settings. It only takes those with which its servers can
/// start, so that a value which is wrong here stops nothing.
///
/// - Threads: one at a time; blocks on files.
final class ClusterValuesCopy {
  private final Home home;

  ClusterValuesCopy(Home home) {
    this.home = home;
  }

  private Path file() {
    return home.etc().resolve(ClusterValues.FILE);
  }

  /// @throws UserMistake if the copy is damaged
  ClusterValues read() {
    try {
      return ClusterValues.beside(home.clusterFile());
    } catch (ConfigException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  /// Why the servers could not start with these settings; empty if they could.
  Optional<String> check(ClusterValues settings) {
    ServerProcess process = MachineServer.process(home);
    return process
        .problemsWith(new Trial(settings, false))
        .or(() -> process.problemsWith(new Trial(settings, true)));
  }

  /// Replaces the copy, unless it has these settings.
  ///
  /// @return why it has not
  Optional<String> take(String blob, SealingKeys keys) {
    try {
      ClusterValues next = SealedSettings.open(blob, keys);
      if (next.equals(read())) {
        return Optional.empty();
      }
      Optional<String> problems = MachineServer.process(home).problemsWith(new Trial(next, false));
      if (problems.isEmpty()) {
        home.write(file(), next.text());
      }
      return problems;
    } catch (IllegalArgumentException | UserMistake e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return Optional.of(Failures.inWords(e));
    }
  }

  /// Takes the settings of the home's layout, which a join or a restore may have brought.
  ///
  /// @throws UserMistake if a machine that has no copy yet cannot use them: without them it might
  ///     allow what the cluster forbids
  void takeAtStart() {
    Optional<Layout> layout;
    try {
      layout = new LayoutFile(home.rings()).read();
    } catch (IOException e) {
      // The server warns of it, and keeps what it has.
      return;
    }
    if (layout.isEmpty() || (layout.get().settings().isEmpty() && !Files.exists(file()))) {
      return;
    }
    SealingKeys keys = ServerFiles.sealingKeys(home.clusterFile());
    Optional<String> refusal = take(layout.get().settings(), keys);
    if (refusal.isPresent() && !Files.exists(file())) {
      throw new UserMistake(
          "this machine cannot run with the cluster's settings:\n%s\nProvide what these settings need, such as a file that they name, or override them in the files in %s.\nTo start without them, create the empty file %s"
              .formatted(refusal.get(), home.etc(), file()));
    }
  }
}
