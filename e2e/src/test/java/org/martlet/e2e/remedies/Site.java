package org.martlet.e2e.remedies;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.martlet.cli.status.RepairCommand;
import org.martlet.cli.status.StatusCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.status.Problem;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Cluster;
import org.martlet.e2e.machine.Ledger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The machines of a cluster, its status, and the objects that it must keep.
final class Site extends Cluster<MountedMachine> {
  static final String BUCKET = Ledger.BUCKET;

  /// A file of its own, also when repair has brought it.
  static final int LARGE = 2_200_000;

  private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("remedy.seconds", 180));
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(400);
  private static final int LOOKS_PER_PASS = 4;
  private static final String NETWORK = "127.43." + ProcessHandle.current().pid() % 250 + ".";
  private static final AtomicInteger ADDRESSES = new AtomicInteger();

  private final Path root;
  private final Set<Problem> met = EnumSet.noneOf(Problem.class);
  private MountedMachine here;
  private SwiftClient client;
  private boolean startsPasses = true;

  Site(Path root) {
    this.root = root;
  }

  /// A machine with empty disks, on which nothing runs yet.
  MountedMachine newMachine(int disks) throws IOException {
    String host = NETWORK + (1 + ADDRESSES.getAndIncrement() % 250);
    MountedMachine added = add(new MountedMachine(root.resolve(host), host, disks));
    here = here == null ? added : here;
    return added;
  }

  @Override
  public MountedMachine here() {
    return here;
  }

  void sitAt(MountedMachine other) {
    here = other;
  }

  /// @param about begins with its address
  MountedMachine machineAt(String about) {
    return machines().stream()
        .filter(machine -> about.startsWith(machine.address() + ":"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("not a machine: " + about));
  }

  void replication(String action) {
    here.call(new RepairCommand(), action);
  }

  /// Waits until the status reports a problem.
  Warning await(Problem kind) {
    Warning found =
        awaitStatus(kind.name(), all -> all.stream().anyMatch(one -> one.kind() == kind)).stream()
            .filter(one -> one.kind() == kind)
            .findFirst()
            .orElseThrow();
    met.add(kind);
    return found;
  }

  /// Waits until the status is healthy, and has no other notes than these, and the one about files
  /// in quarantine, which stay for 30 days.
  void awaitHealth(Problem... notes) {
    awaitStatus(
        "health",
        all ->
            all.stream()
                .allMatch(
                    one ->
                        (one.kind() == Problem.QUARANTINE || List.of(notes).contains(one.kind()))
                            && one.json().path("level").asString().equals("NOTE")));
  }

  /// Meanwhile it starts repair passes, which servers would do twice a minute.
  private List<Warning> awaitStatus(String what, Predicate<List<Warning>> wanted) {
    Instant end = Instant.now().plus(PATIENCE);
    for (int look = 1; ; look++) {
      Finished status = here.attempt(new StatusCommand(), "--json");
      boolean answers = status.output().startsWith("{");
      List<Warning> warnings = answers ? warnings(status.output()) : List.of();
      if (answers && wanted.test(warnings)) {
        return warnings;
      }
      if (Instant.now().isAfter(end)) {
        throw new AssertionError(
            "waited in vain for " + what + ": " + (answers ? warnings : status.output()));
      }
      if (look % LOOKS_PER_PASS == 0 && startsPasses) {
        here.attempt(new RepairCommand(), "pass");
      }
      Waiting.pause(BETWEEN_LOOKS.multipliedBy(Math.min(look, 4)));
    }
  }

  /// From now on, waiting leaves it to the servers when they replicate.
  void startNoPasses() {
    startsPasses = false;
  }

  void startPassesAgain() {
    startsPasses = true;
  }

  /// Waits until the status has these repair passes for the disks of a machine.
  void awaitPasses(MountedMachine machine, String what, Predicate<List<JsonNode>> wanted) {
    Waiting.await(
        what,
        () ->
            wanted.test(
                JsonMapper.shared()
                    .readTree(here.attempt(new StatusCommand(), "--json").output())
                    .path("replication")
                    .valueStream()
                    .filter(
                        pass -> pass.path("node").asString().startsWith(machine.address() + ":"))
                    .toList()));
  }

  private List<Warning> warnings(String status) {
    return JsonMapper.shared()
        .readTree(status)
        .path("warnings")
        .valueStream()
        .map(one -> new Warning(this, one))
        .toList();
  }

  /// The problems that were awaited since the last call.
  Set<Problem> takeMet() {
    Set<Problem> all = Set.copyOf(met);
    met.clear();
    return all;
  }

  /// Stores a small and a large object in a new bucket.
  void storeFirstObjects() throws IOException {
    Waiting.await("the first user", this::logIn);
    client.createContainer(BUCKET);
    store("small", 100);
    store("large", LARGE);
  }

  /// After the secret that signed the token has ended.
  void logInAgain() {
    Waiting.await("a new token", this::logIn);
  }

  private boolean logIn() {
    try {
      client = SwiftClient.login(machine(1).url(), "main:admin", MountedMachine.SECRET);
      return true;
    } catch (AssertionError notYet) {
      return false;
    }
  }

  SwiftClient client() {
    return client;
  }

  /// Stores an object that must be there at the end of each test.
  void store(String name, int size) throws IOException {
    ledger().write(client, name, size);
  }

  void checkObjects() throws IOException {
    ledger().check(client);
  }
}
