package org.martlet.e2e.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.Waiting;

/// The process that writes, reads and judges: it has the history and breaks nothing.
///
/// Commands come on standard input, one a line: `grade NAME`, `pause`, `resume ROUND`, `beat`,
/// `stride BEATS`, `verify-newest`, `read-copies`, `verify-copies`, `verify-listings`,
/// `verify-history`, `figures`, `quit`. Each is answered with a line that begins with `done`. In
/// between come lines that begin with `finding`, `anomaly` or `report`.
final class Checker {
  private static final int OWNERS = 8;
  private static final int NAMES_OF_EACH = 16;
  private static final int RIVALS = 5;

  /// So long after a beat, requests are under way.
  private static final int BUSY_MILLIS = 50;

  private final Environment shared;
  private final Pace pace;
  private final long seed;
  private final Random random;
  private final World world = new World(OWNERS, NAMES_OF_EACH);
  private final Registers registers;
  private final Verification verification;
  private final Rewrites rewrites;
  private final PolicyChanges policyChanges;
  private final int policies;
  private final ReentrantReadWriteLock running = new ReentrantReadWriteLock(true);
  private volatile @Nullable Contest contest;
  private volatile boolean ended;

  private Checker(Environment shared, Path rings, long seed, Pace pace, int policies) {
    Gateway first = shared.gateways().getFirst();
    this.shared = shared;
    this.pace = pace;
    this.seed = seed;
    this.random = new Random(seed);
    this.registers = new Registers(first.s3(), shared.findings());
    this.rewrites = new Rewrites(shared);
    this.policyChanges = new PolicyChanges(shared, seed);
    this.policies = policies;
    this.verification = new Verification(first.swift(), world, shared.findings(), rings);
  }

  /// Arguments: URLs of two proxies, directory of the rings, file for the journal, seed, beat,
  /// number of policies.
  public static void main(String[] arguments) throws IOException {
    try (Journal journal = new Journal(Path.of(arguments[3]))) {
      Environment shared =
          new Environment(
              List.of(Gateway.at(1, arguments[0]), Gateway.at(2, arguments[1])),
              new Findings(System.out),
              journal,
              new GradeBook(Grade.CALM),
              new Tally());
      Pace pace = new Pace(Duration.parse(arguments[5]));
      Checker checker =
          new Checker(
              shared,
              Path.of(arguments[2]),
              Long.parseLong(arguments[4]),
              pace,
              Integer.parseInt(arguments[6]));
      checker.begin();
      checker.obey(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
    }
  }

  private void begin() {
    for (int i = 0; i < World.SHARED; i++) {
      create(World.shared(i));
    }
    create(Registers.BUCKET);
    for (String bucket : List.of(World.shared(0), World.shared(1))) {
      Encrypting.byDefault(shared.gateways().getFirst(), bucket);
    }
    running.writeLock().lock();
    for (int number = 0; number < OWNERS; number++) {
      Client client = new Client(number, shared, world, registers, seed);
      start("owner-" + number, beat -> client.act());
    }
    for (int number = 0; number < RIVALS; number++) {
      Random own = new Random(random.nextLong());
      start("rival-" + number, beat -> contest().act(own, beat));
    }
    shared.findings().say("done begin");
  }

  private void create(String container) {
    ProxyClient proxy = shared.gateways().getFirst().swift();
    Waiting.await(
        container, () -> proxy.send("PUT", "/" + container, Call.NOTHING).statusCode() / 100 == 2);
  }

  private Contest contest() {
    return Objects.requireNonNull(contest, "no round has begun");
  }

  private List<String> rivalsAnd(String... buckets) {
    return Stream.concat(Stream.of(buckets), contest().buckets().stream()).toList();
  }

  private void start(String name, IntConsumer client) {
    Thread.ofPlatform().daemon().name(name).start(() -> run(client));
  }

  private void run(IntConsumer client) {
    Lock turn = running.readLock();
    while (!ended) {
      int beat = pace.next();
      turn.lock();
      try {
        client.accept(beat);
      } catch (RuntimeException | Error e) {
        shared.findings().add("CHECKER", "a client ends: " + e);
        throw e;
      } finally {
        turn.unlock();
      }
    }
  }

  private void resume(int round) {
    if (contest != null) {
      contest().clear();
    }
    contest = new Contest(shared, round, seed, ClusterFiles.policyName(round % policies));
    // By now there is something to encrypt. One shared container stays as it is.
    if (round == 1) {
      start("operator", beat -> rewrites.act(rivalsAnd(World.shared(2), Registers.BUCKET)));
    }
    if (round == 1 && policies > 1) {
      start("policies", beat -> policyChanges.act(rivalsAnd(World.shared(1), World.shared(2))));
    }
    running.writeLock().unlock();
  }

  /// This thread alone locks and unlocks against the clients.
  private void obey(BufferedReader commands) throws IOException {
    for (String line = commands.readLine(); line != null; line = commands.readLine()) {
      String[] words = line.split(" ", 2);
      switch (words[0]) {
        case "grade" -> shared.grades().set(Grade.valueOf(words[1]));
        case "pause" -> running.writeLock().lock();
        case "resume" -> resume(Integer.parseInt(words[1]));
        case "stride" -> pace.stride(Integer.parseInt(words[1]));
        case "beat" -> {
          pace.next();
          Waiting.pause(Duration.ofMillis(random.nextInt(BUSY_MILLIS)));
        }
        case "verify-newest" -> {
          verification.readsAreNewest();
          rewrites.awaitEnd();
          policyChanges.awaitEnd();
        }
        case "read-copies" -> verification.readCopies();
        case "verify-copies" -> {
          verification.copiesAreEqualAndInPlace();
          registers.check();
        }
        case "verify-listings" -> verification.listingsAreTrue();
        case "verify-history" -> {
          contest().judge();
          shared.findings().say("report " + shared.tally().sums());
        }
        case "figures" -> {
          shared.findings().say("report " + rewrites.figures());
          shared.findings().say("report operations of owners: " + shared.findings().figures());
          shared.findings().say("report requests of rivals:\n" + shared.tally().table());
        }
        default -> ended = true;
      }
      shared.findings().say("done " + words[0]);
      if (ended) {
        return;
      }
    }
  }
}
