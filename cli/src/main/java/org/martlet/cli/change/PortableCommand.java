package org.martlet.cli.change;

import java.io.PrintWriter;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.martlet.cli.status.ApiSource;
import org.martlet.cli.user.NamedLogin;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/// A command about the cluster's record that also works on another computer, with a log-in.
public abstract class PortableCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private NamedLogin login = new NamedLogin();

  /// With the cluster's files, which needs no proxy.
  abstract void run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err);

  abstract void run(ApiChanges cluster, PrintWriter out, PrintWriter err);

  /// The command's own options that work with a log-in. All others are refused.
  abstract Set<String> optionsOfApi();

  @Override
  public final Integer call() {
    Logging.quiet();
    PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
    PrintWriter err = new PrintWriter(spec.commandLine().getErr(), true);
    Optional<Cluster> local = login.localCluster().map(ServerFiles::cluster);
    if (local.isPresent()) {
      try (NodeClient client = new NodeClient(local.get(), LayoutCommand.ANSWER)) {
        run(local.get(), client, out, err);
      }
    } else {
      refuseOtherOptions();
      try (ApiSource api = new ApiSource(login)) {
        run(new ApiChanges(api), out, err);
      }
    }
    out.flush();
    return 0;
  }

  private void refuseOtherOptions() {
    Set<String> ofLogin = CommandSpec.forAnnotatedObject(new NamedLogin()).optionsMap().keySet();
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
      String name = option.longestName();
      if (!ofLogin.contains(name) && !optionsOfApi().contains(name)) {
        throw new UserMistake(
            name
                + " needs the cluster's files in place of a log-in: run this on one of its machines");
      }
    }
  }
}
