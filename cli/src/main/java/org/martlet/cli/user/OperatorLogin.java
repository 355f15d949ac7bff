package org.martlet.cli.user;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.ClusterFile;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Mixin;

/// A [Login] for which the cluster's secret signs if no user is named.
class OperatorLogin extends Login {
  @Mixin private ClusterFile cluster = new ClusterFile();

  @Override
  UserApi open() throws UserApi.Refused {
    return open(null, "Set ST_USER and ST_KEY.");
  }

  public final ClusterFile files() {
    return cluster;
  }

  /// The cluster's file; empty if this machine has none, but the variables name a user.
  final Optional<Path> clusterFile() {
    boolean mayLogIn = !cluster.isNamed() && given(null, "ST_USER").isPresent();
    try {
      return Optional.of(cluster.path());
    } catch (UserMistake none) {
      if (mayLogIn) {
        return Optional.empty();
      }
      throw none;
    }
  }

  /// @param user from an option
  /// @param remedy says how to name one
  final UserApi open(@Nullable String user, String remedy) throws UserApi.Refused {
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
          "who logs in? "
              + remedy
              + " On a machine of the cluster you need no log-in, but: "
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
