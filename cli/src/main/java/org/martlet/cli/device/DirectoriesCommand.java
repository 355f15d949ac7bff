package org.martlet.cli.device;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.DeviceRefused;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// A command that does the same with several device directories of one cluster. If it fails with
/// one, it prints the reason and continues with the next.
public abstract class DirectoriesCommand implements Callable<Integer> {
  private static final int SOME_FAILED = 1;
  private static final String ROOT = "root";

  @Option(names = "--cluster", paramLabel = "FILE", description = DeviceRequest.CLUSTER_OPTION)
  private @Nullable Path clusterFile;

  @Parameters(
      paramLabel = "DIRECTORY",
      arity = "1..*",
      description = "The directory of each device, where its disk is mounted: /srv/martlet/d1.")
  private List<Path> directories = List.of();

  @Spec private CommandSpec spec = CommandSpec.create();

  /// The work on one directory.
  public interface Work {
    /// @return a description of the result for the operator
    String on(Path directory) throws IOException;
  }

  protected final Path clusterFile() {
    return clusterFile == null ? DeviceRequest.clusterFileFor(directories.getFirst()) : clusterFile;
  }

  /// @return the command's exit code
  protected final int forEach(Work work) {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    int code = 0;
    for (Path directory : directories) {
      try {
        refuseForeign(directory);
        out.println(directory + work.on(directory));
      } catch (IOException e) {
        err.println("martlet: " + (e instanceof DeviceRefused ? e.getMessage() : e));
        code = SOME_FAILED;
      }
    }
    out.flush();
    err.flush();
    return code;
  }

  /// If root wrote files on a device that belongs to the servers' user, the servers could not
  /// change them.
  private static void refuseForeign(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    String owner = Files.getOwner(directory).getName();
    if (ROOT.equals(System.getProperty("user.name")) && !owner.equals(ROOT)) {
      throw new DeviceRefused(
          directory
              + " belongs to "
              + owner
              + ", whose servers could not change files that root writes there; run it as that"
              + " user: runuser -u "
              + owner
              + " -- martlet …");
    }
  }
}
