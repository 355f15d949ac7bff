package org.martlet.e2e.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;

/// The command behind `e2e/chaos`.
final class Chaos {
  private static final String USAGE =
      """
      usage: e2e/chaos [--seed N] [--minutes M] [--slow F] [--erasure K+M] [--away N]
                       [--available] [--namespaces] [--work DIR]

        --seed N        the schedule, the clients and the rings follow from it [the time of day]
        --minutes M     no round begins after so many minutes [10]; 600 for a night
        --slow F        clients rest and faults last F times as long [1], which spares the processors;
                        below 1, only the clients are faster
        --erasure K+M   the default policy is erasure-coded, on K+M nodes, or at least five
        --away N        the most nodes that are broken at once [all; M with --erasure]
        --available     consistency = "available" instead of "strong": anomalies are only reported
        --namespaces    every member in a network namespace of its own, so that it can be cut off
                        from others, both ways and one way (needs root)
        --work DIR      where devices, logs and the history are written [a new one in /tmp]
      """;

  private Chaos() {}

  public static void main(String[] arguments) throws IOException {
    long seed = System.currentTimeMillis() % 1_000_000;
    int minutes = 10;
    double slow = 1;
    Consistency consistency = Consistency.STRONG;
    boolean namespaces = false;
    Optional<Scheme> erasure = Optional.empty();
    OptionalInt away = OptionalInt.empty();
    Path work = null;
    for (int i = 0; i < arguments.length; i++) {
      switch (arguments[i]) {
        case "--seed" -> seed = Long.parseLong(arguments[++i]);
        case "--minutes" -> minutes = Integer.parseInt(arguments[++i]);
        case "--slow" -> slow = Double.parseDouble(arguments[++i]);
        case "--erasure" -> erasure = Optional.of(Scheme.parse(arguments[++i]));
        case "--away" -> away = OptionalInt.of(Integer.parseInt(arguments[++i]));
        case "--available" -> consistency = Consistency.AVAILABLE;
        case "--namespaces" -> namespaces = true;
        case "--work" -> work = Files.createDirectories(Path.of(arguments[++i]));
        default -> {
          System.err.print(USAGE);
          System.exit(2);
        }
      }
    }
    if (namespaces) {
      NamespaceNetwork.missing()
          .ifPresent(
              why -> {
                System.err.println("--namespaces: " + why);
                System.exit(2);
              });
    }
    Path directory = work == null ? Files.createTempDirectory("martlet-chaos") : work;
    ChaosOptions options =
        new ChaosOptions(
            seed,
            Duration.ofMinutes(minutes),
            consistency,
            slow,
            namespaces,
            erasure,
            away,
            directory);
    List<String> problems = new ChaosRun(options, System.out).run();
    System.exit(problems.isEmpty() ? 0 : 1);
  }
}
