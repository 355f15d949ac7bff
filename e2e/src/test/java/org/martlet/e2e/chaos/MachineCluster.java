package org.martlet.e2e.chaos;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.Cluster;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// A cluster as the README makes it: `martlet cluster init`, `invite`, `join` and `apply`, with TLS
/// between the machines, and users whom the cluster stores.
///
/// Threads: one at a time.
final class MachineCluster extends Cluster<ChaosMachine> {
  private static final Duration PATIENCE = Duration.ofSeconds(240);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
  private static final String KEY = "a key of the chaos";

  /// Lets S3 clients name the replicated policy.
  private static final String FIRST_POLICY =
      """

      [[storage_policy]]
      index = 0
      name = "Policy-0"
      default = true
      storage_class = "%s"
      """
          .formatted(Erasure.REPLICATED_CLASS);

  private final Network network;
  private final ChaosOptions options;
  private @Nullable Backend backend;
  private @Nullable Credentials credentials;

  /// Nothing exists before [#found], but the network, which this closes.
  MachineCluster(Network network, ChaosOptions options) {
    this.network = network;
    this.options = options;
    for (int number = 1; number <= options.machines(); number++) {
      add(new ChaosMachine(number, options.work(), network, MachineSettings.of(options)));
    }
  }

  /// Returns when all data is in its place.
  void found() throws IOException {
    for (ChaosMachine machine : machines()) {
      machine.mountDisks();
    }
    ChaosMachine first = machine(1);
    first.must("cluster init --accept-plain" + first.options());
    if (options.erasure().isPresent()) {
      Files.writeString(first.clusterFile(), FIRST_POLICY, StandardOpenOption.APPEND);
    }
    if (options.mayCome(FaultKind.ALL_HOMES_LOST)) {
      first.must("cluster", "backup", backup().toString());
    }
    first.begin(
        Map.of(
            "MARTLET_USER",
            Credentials.OPERATOR,
            "MARTLET_ACCESS_KEY",
            "operator",
            "MARTLET_SECRET_KEY",
            KEY),
        "serve");
    backend = new Backend(first.clusterFile(), first.rings());
    await(List.of(first), () -> whyNotReady(first));
    for (ChaosMachine other : machines().subList(1, size())) {
      other.begin(first.invitation() + " --serve" + other.options());
    }
    credentials = createUser(first);
    awaitReady(machines());
    List<String> apply = new ArrayList<>(List.of("cluster", "apply", "--yes"));
    options.erasure().ifPresent(s -> apply.addAll(List.of("--erasure", "" + s, "--default")));
    first.must(apply.toArray(String[]::new));
    backend = new Backend(first.clusterFile(), first.rings());
    awaitWell();
  }

  private Credentials createUser(ChaosMachine machine) throws IOException {
    String key = Files.writeString(options.work().resolve("key"), KEY).toString();
    String printed =
        machine.must(
            "users", "create", Credentials.USER, "--owner", "--s3-key", "--password-file", key);
    return new Credentials(
        KEY,
        find("AWS_ACCESS_KEY_ID=(\\S+)", printed),
        find("AWS_SECRET_ACCESS_KEY=(\\S+)", printed),
        KEY);
  }

  private static String find(String pattern, String printed) {
    return Pattern.compile(pattern)
        .matcher(printed)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + pattern + " in:\n" + printed))
        .group(1);
  }

  /// Made before any other machine has joined.
  Path backup() {
    return options.work().resolve("martlet.backup");
  }

  Network network() {
    return network;
  }

  int size() {
    return machines().size();
  }

  /// The machine so many places after another, in a circle.
  ChaosMachine after(int number, int places) {
    return machines().get((number - 1 + places) % size());
  }

  Medium disk(Slot slot) {
    return machine(slot.machine()).medium(slot.disk());
  }

  Slot slotOf(RingDevice device) {
    ChaosMachine machine =
        machines().stream()
            .filter(one -> one.address().equals(device.ip()))
            .findFirst()
            .orElseThrow();
    return new Slot(machine.number(), device.device());
  }

  Backend backend() {
    return Objects.requireNonNull(backend, "it is not founded");
  }

  Credentials credentials() {
    return Objects.requireNonNull(credentials, "it is not founded");
  }

  /// What the partitions of the present rings need.
  Set<Timeline.Quorum> quorums() throws IOException {
    Set<Timeline.Quorum> all = new HashSet<>();
    for (String name : backend().ringNames()) {
      Ring ring = backend().ring(name);
      Optional<Integer> fragments = backend().cluster().schemeOf(name).map(Scheme::data);
      Map<RingDevice, Slot> slots = Maps.toMap(ring.devices(), this::slotOf);
      for (int partition = 0; partition < ring.partitionCount(); partition++) {
        Set<Slot> primaries =
            ring.primaries(new PartitionId(partition)).stream()
                .map(slots::get)
                .collect(Collectors.toSet());
        all.add(new Timeline.Quorum(primaries, fragments.orElse(primaries.size() / 2 + 1)));
      }
    }
    return all;
  }

  /// Waits until these machines have started, whatever their disks and the others do.
  void awaitListening(List<ChaosMachine> some) {
    some.forEach(machine -> await(some, () -> whySilent(machine)));
  }

  private Optional<String> whySilent(ChaosMachine machine) {
    try {
      backend().get(machine.proxyAddress(), "/healthcheck");
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(machine + " does not answer: " + e);
    }
  }

  private void awaitReady(List<ChaosMachine> some) {
    some.forEach(machine -> await(some, () -> whyNotReady(machine)));
  }

  /// Waits until every machine is ready, and every disk is online, has room and votes. An operator
  /// may then stop the next machine.
  ///
  /// @throws AssertionError if a server has ended by itself, or that does not come about
  void awaitWell() {
    awaitReady(machines());
    machines().forEach(machine -> await(machines(), () -> whichDiskIsNotOnline(machine)));
    await(machines(), backend()::whoLacksAVote);
  }

  private Optional<String> whyNotReady(ChaosMachine machine) {
    return backend()
        .whyNotReady(machine.name())
        .or(() -> backend().whyNotReady(machine.proxyAddress()))
        .map(why -> machine + " is not ready: " + why);
  }

  private Optional<String> whichDiskIsNotOnline(ChaosMachine machine) {
    return ChaosMachine.DISKS.stream()
        .map(disk -> new Slot(machine.number(), disk))
        .flatMap(
            slot ->
                Stream.of(stateOf(slot))
                    .filter(state -> !state.equals("online"))
                    .map(state -> slot + " is " + state))
        .findFirst();
  }

  /// As its object server reports it, with the reason if there is one.
  String stateOf(Slot slot) {
    try {
      String address = machine(slot.machine()).name();
      return JsonMapper.shared()
          .readTree(backend().get(address, "/recon/martlet/devices").body())
          .path("devices")
          .valueStream()
          .filter(device -> device.path("device").asString("").equals(slot.disk()))
          .map(
              device ->
                  device.path("state").asString("") + " " + device.path("reason").asString(""))
          .findFirst()
          .orElse("unknown")
          .strip();
    } catch (IOException | JacksonException e) {
      return e.toString();
    }
  }

  /// @param living must not end meanwhile
  /// @param obstacle empty when the waiting is over
  void await(List<ChaosMachine> living, Supplier<Optional<String>> obstacle) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    for (Optional<String> why = obstacle.get(); why.isPresent(); why = obstacle.get()) {
      for (ChaosMachine machine : living) {
        if (!machine.isAlive()) {
          throw new AssertionError(machine + " has ended by itself, see " + machine.logFile());
        }
      }
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("after " + PATIENCE.toSeconds() + " s, " + why.get());
      }
      Waiting.pause(BETWEEN_LOOKS);
    }
  }

  @Override
  public void close() {
    super.close();
    network.close();
  }
}
