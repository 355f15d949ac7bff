package org.martlet.cli.disk;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.martlet.cli.options.ClusterFile;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.runtime.Failures;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// The common parts of the commands about this machine's disks.
abstract class DiskCommand implements Callable<Integer> {
  static final String DISK = "Its name, as martlet status shows it, or its directory.";
  static final String ANY_DIRECTORY = "Also accept a plain directory on which no disk is mounted.";

  private static final Duration ANSWER = Duration.ofSeconds(30);

  @Spec CommandSpec spec = CommandSpec.create();
  @Mixin ClusterFile file = new ClusterFile();

  @FunctionalInterface
  interface Work {
    void run(Workshop here) throws IOException;
  }

  /// @throws UserMistake if the command cannot continue
  abstract void run(Workshop here) throws IOException;

  @Override
  public final Integer call() {
    Logging.quiet();
    onThisMachine(file, spec, this::run);
    return 0;
  }

  static void onThisMachine(ClusterFile file, CommandSpec spec, Work work) {
    Cluster cluster = ServerFiles.cluster(file.path());
    try (NodeClient client = new NodeClient(cluster, ANSWER)) {
      Optional<Home> home = file.home();
      Bays bays = home.isPresent() ? new HomeBays(home.get()) : RootBays.of(file.path(), cluster);
      work.run(
          new Workshop(bays, cluster, client, new PrintWriter(spec.commandLine().getOut(), true)));
    } catch (DeviceRefused e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }
}
