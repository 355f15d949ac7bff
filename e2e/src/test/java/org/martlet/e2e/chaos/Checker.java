package org.martlet.e2e.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.Waiting;
import tools.jackson.databind.json.JsonMapper;

/// The process that writes, reads and judges: it has the history and breaks nothing.
///
/// Commands come on standard input, one a line: `grade NAME`, `avoid MACHINE...`, `moved MACHINE
/// URL`, `pause`, `resume ROUND`, `beat`, `stride BEATS`, `verify-newest`, `read-copies`,
/// `verify-copies`, `verify-listings`, `verify-history`, `figures`, `quit`. Each is answered with a
/// line that begins with `done`. In between come lines that begin with `finding`, `anomaly`,
/// `failure` or `report`.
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
  private final Multiparts multiparts;
  private final List<String> policies;
  private final ReentrantReadWriteLock running = new ReentrantReadWriteLock(true);
  private volatile @Nullable Contest contest;
  private volatile boolean ended;

  /// Its only argument, as JSON.
  ///
  /// @param urls of the proxies, by the order of their machines
  record Orders(
      List<String> urls,
      Credentials credentials,
      String clusterFile,
      String rings,
      String journal,
      long seed,
      long beatMillis,
      boolean encrypts) {}

  private Checker(Environment shared, Orders orders) {
    Gateway first = shared.proxies().first();
    Backend backend = new Backend(Path.of(orders.clusterFile()), Path.of(orders.rings()));
    this.shared = shared;
    this.pace = new Pace(Duration.ofMillis(orders.beatMillis()));
    this.seed = orders.seed();
    this.random = new Random(seed);
    this.policies = backend.cluster().policies().all().stream().map(StoragePolicy::name).toList();
    this.registers = new Registers(first.s3(), shared.findings());
    this.rewrites = new Rewrites(shared);
    this.policyChanges = new PolicyChanges(shared, policies, seed);
    this.multiparts = new Multiparts(shared, seed);
    this.verification = new Verification(first.swift(), world, shared.findings(), backend);
  }

  private static Balancer proxies(Orders orders, Findings findings) {
    Failures failures = new Failures(failure -> findings.say("failure " + failure.json()));
    List<Gateway> all = new ArrayList<>();
    for (String url : orders.urls()) {
      int number = all.size() + 1;
      Wire wire = new Wire(url, failures.at(number));
      all.add(
          all.isEmpty()
              ? Gateway.at(number, wire, orders.credentials())
              : all.getFirst().at(number, wire));
    }
    return new Balancer(all);
  }

  public static void main(String[] arguments) throws IOException {
    Orders orders = JsonMapper.shared().readValue(arguments[0], Orders.class);
    Findings findings = new Findings(System.out);
    try (Journal journal = new Journal(Path.of(orders.journal()))) {
      Environment shared =
          new Environment(
              proxies(orders, findings),
              findings,
              journal,
              new GradeBook(Grade.CALM),
              new Tally(),
              orders.encrypts());
      Checker checker = new Checker(shared, orders);
      checker.begin();
      checker.obey(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
    }
  }

  private void begin() {
    for (int i = 0; i < World.SHARED; i++) {
      create(World.shared(i));
    }
    create(Registers.BUCKET);
    if (shared.encrypts()) {
      Encrypting.byDefault(shared.proxies().first(), World.shared(0));
      Encrypting.byDefault(shared.proxies().first(), World.shared(1));
    }
    multiparts.prepare();
    running.writeLock().lock();
    for (int number = 0; number < OWNERS; number++) {
      Client client = new Client(number, shared, world, registers, seed);
      start("owner-" + number, beat -> client.act());
    }
    for (int number = 0; number < RIVALS; number++) {
      Random own = new Random(random.nextLong());
      boolean stubborn = number == 0;
      start("rival-" + number, beat -> contest().act(own, stubborn, beat));
    }
    start("multiparts", beat -> multiparts.act());
    shared.findings().say("done begin");
  }

  private void create(String container) {
    ProxyClient proxy = shared.proxies().first().swift();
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
    contest = new Contest(shared, round, seed, policies.get((round + 1) % policies.size()));
    // By now there is something to encrypt. One shared container stays as it is.
    if (round == 1 && shared.encrypts()) {
      start("operator", beat -> rewrites.act(rivalsAnd(World.shared(2), Registers.BUCKET)));
    }
    if (round == 1 && policies.size() > 1) {
      start("policies", beat -> policyChanges.act(rivalsAnd(World.shared(1), World.shared(2))));
    }
    running.writeLock().unlock();
  }

  private void move(String[] machineAndUrl) {
    int machine = Integer.parseInt(machineAndUrl[0]);
    shared.proxies().all().get(machine - 1).wire().moveTo(machineAndUrl[1]);
  }

  /// This thread alone locks and unlocks against the clients.
  private void obey(BufferedReader commands) throws IOException {
    for (String line = commands.readLine(); line != null; line = commands.readLine()) {
      String[] words = line.split(" ", 2);
      switch (words[0]) {
        case "grade" -> shared.grades().set(Grade.valueOf(words[1]));
        case "avoid" ->
            shared
                .proxies()
                .avoid(
                    Stream.of(line.split(" "))
                        .skip(1)
                        .map(Integer::valueOf)
                        .collect(Collectors.toSet()));
        case "moved" -> move(words[1].split(" "));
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
          multiparts.verify();
          contest().judge();
          shared.findings().say("report " + shared.tally().sums());
        }
        case "figures" -> {
          shared.findings().say("report " + rewrites.figures());
          shared.findings().say("report " + multiparts.figures());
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
