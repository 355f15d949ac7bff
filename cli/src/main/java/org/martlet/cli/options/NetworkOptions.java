package org.martlet.cli.options;

import static java.util.Objects.requireNonNullElse;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Option;

/// The addresses and ports of a machine on a command line. The home remembers them.
public final class NetworkOptions {
  @Option(
      names = "--address",
      paramLabel = "HOST",
      description = "The IP address or host name at which other machines reach this one.")
  private @Nullable String address;

  @Option(
      names = "--listen",
      paramLabel = "IP",
      description = "Where clients and browsers connect; default: all addresses.")
  private @Nullable String listen;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The port for S3 and Swift; default: 8080.")
  private @Nullable Integer port;

  @Option(
      names = "--console-port",
      paramLabel = "PORT",
      description = "The port of the web console; default: 8090.")
  private @Nullable Integer console;

  @Option(
      names = "--storage-port",
      paramLabel = "PORT",
      description = "The first of four ports for storage servers and metrics; default: 6200.")
  private @Nullable Integer storage;

  public Optional<String> address() {
    return Optional.ofNullable(address);
  }

  /// Changes what the command line names. A machine that is given a loopback address listens only
  /// there, so that several fit on one host.
  ///
  /// @throws UserMistake if a value is wrong
  public Network applyTo(Network known) {
    return applyTo(known, address().filter(Network::isLoopback).orElse(known.listen()));
  }

  /// The same for a machine that comes back: it listens where it did.
  public Network applyToKnown(Network known) {
    return applyTo(known, known.listen());
  }

  private Network applyTo(Network known, String usual) {
    try {
      return new Network(
          requireNonNullElse(address, known.address()),
          requireNonNullElse(listen, usual),
          new Network.Ports(
              requireNonNullElse(port, known.ports().clients()),
              requireNonNullElse(console, known.ports().console()),
              requireNonNullElse(storage, known.ports().storage())),
          known.https());
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }
}
