package org.martlet.launcher.membership;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.FastOption;
import org.martlet.cli.options.HomeOption;
import org.martlet.cli.options.NetworkOptions;
import org.martlet.control.layout.Location;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of `init`, `join` and `restore`.
final class MemberOptions {
  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description =
          "The machine's zone: a group of machines that can fail together, such as a rack. Default: each machine is a zone.")
  private @Nullable String zone;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "The machine's site, if the cluster has several.")
  private @Nullable String region;

  @Option(
      names = "--name",
      paramLabel = "HOST",
      split = ",",
      description = {
        "A further name for the certificate, such as that of a load balancer. Machines that join"
            + " through this one get it, too."
      })
  private List<String> names = List.of();

  @Option(
      names = "--serve",
      description =
          "Keep running as the server, for containers. Anything that is already set up is left unchanged.")
  private boolean serve;

  @Mixin private FastOption fast = new FastOption();
  @Mixin private NetworkOptions network = new NetworkOptions();
  @Mixin private HomeOption homes = new HomeOption();

  Optional<String> zone() {
    return Optional.ofNullable(zone).map(String::strip).filter(name -> !name.isEmpty());
  }

  /// @throws UserMistake if a name is wrong
  Location location() {
    try {
      return new Location(
          zone(), Optional.ofNullable(region).map(String::strip).filter(name -> !name.isEmpty()));
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  List<String> names() {
    return names;
  }

  FastOption fast() {
    return fast;
  }

  boolean serve() {
    return serve;
  }

  NetworkOptions network() {
    return network;
  }

  HomeOption homes() {
    return homes;
  }
}
