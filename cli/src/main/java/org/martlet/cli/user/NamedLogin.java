package org.martlet.cli.user;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// An [OperatorLogin] with an option for the user.
public final class NamedLogin extends OperatorLogin {
  @Option(
      names = "--as",
      paramLabel = "[ACCOUNT:]USER",
      description =
          "The user to log in as; default: $ST_USER. The password comes from $ST_KEY, or you type it. If you can read the cluster's files, you act as an operator without logging in.")
  private @Nullable String user;

  /// For commands that rather ask the servers themselves: the cluster's file, or empty if they are
  /// to [#open] a proxy. Variables alone do not take them away from this machine's cluster.
  public Optional<Path> localCluster() {
    return user != null || namesAddress() ? Optional.empty() : clusterFile();
  }

  @Override
  public UserApi open() throws UserApi.Refused {
    return open(user, "Say --as ACCOUNT:USER, or set ST_USER and ST_KEY.");
  }
}
