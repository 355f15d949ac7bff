package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import picocli.CommandLine;

/// Gives the tests of other packages what `martlet serve DIR...` does before it starts the servers.
public final class ServeArguments {
  private ServeArguments() {}

  /// Chooses the home among those on the disks, and takes it. Naming the first disk as the home
  /// keeps the command away from a home that the host may have.
  public static Home openHome(List<Path> disks, Network network) throws IOException {
    return CommandLine.populateCommand(new StartOptions(), "--home", disks.getFirst().toString())
        .open(disks, any -> network, UnaryOperator.identity(), BucketFolders.NONE);
  }
}
