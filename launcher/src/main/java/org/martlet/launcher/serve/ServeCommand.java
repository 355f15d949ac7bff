package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.martlet.cli.options.NetworkOptions;
import org.martlet.common.runtime.Failures;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.DiskPatterns;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet serve`.
@Command(
    name = "serve",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Serve S3, Swift and the web console from this machine's disks.",
      "The first start sets the disks up, with a replica on each, up to three. The machine",
      "remembers its disks, addresses and ports."
    },
    footer = {
      "",
      "Variables; each may instead end in _FILE and name a file:",
      "  MARTLET_ACCESS_KEY, MARTLET_SECRET_KEY  the key for S3; default: a random one, shown once",
      "  MARTLET_USER     its user, who logs in with the secret key; default: main:admin",
      "  MARTLET_BUCKETS  buckets to create, with commas between them"
    })
public final class ServeCommand implements Callable<Integer> {
  private final MachineServer server;

  @Parameters(
      paramLabel = "DIR",
      description =
          "A directory for each disk, or a range such as d{1...4}; empty at the first start.")
  private List<Path> disks = List.of();

  @Mixin private NetworkOptions network = new NetworkOptions();
  @Mixin private StartOptions start = new StartOptions();

  @Option(
      names = "--check",
      description = "Only check the files of this machine, and print every problem.")
  private boolean checkOnly;

  @Mixin private VerboseOption verbose = new VerboseOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  public ServeCommand(MachineServer server) {
    this.server = server;
  }

  @Override
  public Integer call() {
    try {
      if (checkOnly) {
        Logging.quiet();
        server.check(start.existingHome(DiskPatterns.expand(disks)), spec.commandLine());
        return 0;
      }
      Logging.toStandardOutput();
      disks = DiskPatterns.expand(disks);
      // Mistakes in variables and options are found before anything is written.
      server.checkVariables();
      Home home = start.open(disks, network::applyTo, UnaryOperator.identity(), BucketFolders.NONE);
      server.run(home, verbose, spec.commandLine().getOut());
      return 0;
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }
}
