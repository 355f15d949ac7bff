package org.martlet.e2e.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;

/// The command behind `e2e/chaos`.
final class Chaos {
  private static final String USAGE =
      """
      usage: e2e/chaos [--seed N] [--minutes M] [--slow F] [--machines N] [--erasure K+M] [--away N]
                       [--events LIST] [--no-encryption] [--available] [--namespaces] [--work DIR]

        --seed N         the schedule and the clients follow from it [the time of day]
        --minutes M      no round begins after so many minutes [10]; 0 for one round, 600 for a night
        --slow F         clients rest, and faults and timeouts last, F times as long [1], which spares
                         the processors; below 1, only the clients are faster
        --machines N     each has two disks [5]
        --erasure K+M    the default policy is erasure-coded
        --away N         the most machines that are broken at once [all; M with --erasure]
        --events LIST    the steps of every round, such as KILL:2,READ_ONLY+RESTART,ALL_FULL: a number
                         names the machine, and faults with + come together [by lot]
        --no-encryption  no client asks for encryption
        --available      consistency = "available" instead of "strong": anomalies are only reported
        --namespaces     every machine in a network namespace of its own, so that it can be cut off
                         from others, both ways and one way (needs root)
        --work DIR       where disks, logs and the history are written [a new one in /tmp]
      """;

  private Chaos() {}

  public static void main(String[] arguments) throws IOException {
    ChaosOptions options;
    try {
      options = options(new ArrayDeque<>(List.of(arguments)));
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(2);
      return;
    }
    System.exit(new ChaosRun(options, System.out).run().isEmpty() ? 0 : 1);
  }

  private static ChaosOptions options(Deque<String> words) throws IOException {
    long seed = System.currentTimeMillis() % 1_000_000;
    int minutes = 10;
    double slow = 1;
    int machines = 5;
    Consistency consistency = Consistency.STRONG;
    boolean namespaces = false;
    boolean encrypts = true;
    Optional<Scheme> erasure = Optional.empty();
    OptionalInt away = OptionalInt.empty();
    Events events = Events.BY_LOT;
    Path work = null;
    while (!words.isEmpty()) {
      switch (words.pop()) {
        case "--seed" -> seed = Long.parseLong(value(words));
        case "--minutes" -> minutes = Integer.parseInt(value(words));
        case "--slow" -> slow = Double.parseDouble(value(words));
        case "--machines" -> machines = Integer.parseInt(value(words));
        case "--erasure" -> erasure = Optional.of(Scheme.parse(value(words)));
        case "--away" -> away = OptionalInt.of(Integer.parseInt(value(words)));
        case "--events" -> events = Events.parse(value(words));
        case "--no-encryption" -> encrypts = false;
        case "--available" -> consistency = Consistency.AVAILABLE;
        case "--namespaces" -> namespaces = true;
        case "--work" -> work = Files.createDirectories(Path.of(value(words))).toRealPath();
        default -> throw new IllegalArgumentException(USAGE);
      }
    }
    Optional<String> lack = namespaces ? NamespaceNetwork.missing() : Optional.empty();
    if (lack.isPresent()) {
      throw new IllegalArgumentException("--namespaces: " + lack.get());
    }
    return new ChaosOptions(
        seed,
        Duration.ofMinutes(minutes),
        consistency,
        slow,
        namespaces,
        machines,
        erasure,
        encrypts,
        away,
        events,
        work == null ? Files.createTempDirectory("martlet-chaos") : work);
  }

  private static String value(Deque<String> words) {
    if (words.isEmpty()) {
      throw new IllegalArgumentException(USAGE);
    }
    return words.pop();
  }
}
