package org.martlet.launcher.user;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.launcher.cluster.Cluster;
import org.martlet.launcher.cluster.ClusterFile;
import org.martlet.launcher.cluster.ServerFiles;
import org.martlet.launcher.terminal.UserMistake;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// A [Login] with an option for the user. Without a user, the cluster's secret signs.
public final class NamedLogin extends Login {
  @Option(
      names = "--as",
      paramLabel = "ACCOUNT:USER",
      description =
          "Who logs in; default: $ST_USER. The key comes from $ST_KEY, or you type it. Who can read"
              + " the cluster's files needs no log-in, and is an operator.")
  private @Nullable String user;

  @Mixin private ClusterFile cluster = new ClusterFile();

  @Override
  public UserApi open() throws UserApi.Refused {
    Optional<String> named = given(user, "ST_USER");
    if (named.isPresent() && (user != null || !cluster.isNamed())) {
      return logIn(named.get());
    }
    Path file;
    Cluster known;
    try {
      file = cluster.path();
      known = ServerFiles.cluster(file);
    } catch (UserMistake e) {
      throw new UserMistake(
          "who logs in? Say --as ACCOUNT:USER, or set ST_USER and ST_KEY. On a machine of the"
              + " cluster you need no log-in, but: "
              + e.getMessage(),
          e);
    }
    List<ProxyAddress> proxies = ProxyAddress.of(file, known);
    if (hasAddress() || proxies.isEmpty()) {
      return UserApi.asCluster(List.of(address(proxies.stream().findFirst())), known.secret());
    }
    try {
      return UserApi.asCluster(proxies, known.secret());
    } catch (UserMistake e) {
      throw new UserMistake(
          e.getMessage()
              + ". If the server listens elsewhere, as after martlet up --port, add --auth"
              + " http://HOST:PORT",
          e);
    }
  }
}
