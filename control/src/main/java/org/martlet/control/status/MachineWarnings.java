package org.martlet.control.status;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.control.layout.Ports;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.ClusterStatus.Node;

/// The problems of whole machines: one for each, however many services and addresses it has. If
/// most machines show the same symptom, they have one cause, which may well be on this machine.
record MachineWarnings(ClusterStatus status, Clues clues, Findings found) {
  private static final double CLOCK_WARNING_SECONDS = 10;

  /// The processes of one machine that have something in common.
  private record Machine(List<Node> processes) {
    String address() {
      return processes.getFirst().address();
    }

    String host() {
      return Findings.host(address());
    }

    /// How far its clock is ahead of this machine's, in seconds; 0 if unknown.
    double clock() {
      return processes.stream()
          .flatMap(node -> Stream.ofNullable(node.clockSeconds()))
          .findFirst()
          .orElse(0.0);
    }

    /// Each reason once.
    String faults() {
      return processes.stream()
          .map(node -> Survey.reason(node.fault()))
          .distinct()
          .collect(Collectors.joining("; "));
    }
  }

  void find() {
    silent();
    generations();
    certificates();
    clocks();
    doubts();
    secrets();
    Findings.grouped(clues.silences().stream(), silence -> found.process(silence.node()))
        .forEach(this::silences);
    versions();
  }

  /// After the problems of disks, because a server without a working disk is not ready.
  void findUnready() {
    for (Machine machine : machines(node -> Boolean.FALSE.equals(node.ready()))) {
      if (!found.blames(machine.host())) {
        found.add(
            Problem.NOT_READY,
            Level.WARNING,
            machine.address(),
            "it is not ready",
            Remedy.of(
                "it is starting or stopping; if that lasts, ask it for GET /ready, which says why"));
      }
    }
  }

  private List<Machine> machines(Predicate<Node> which) {
    return Findings.grouped(
            status.processes().stream().filter(which), node -> Findings.host(node.address()))
        .values()
        .stream()
        .map(Machine::new)
        .toList();
  }

  private boolean areMost(List<Machine> some, List<Machine> all) {
    return some.size() > 1 && some.size() > all.size() / 2;
  }

  private static String addresses(List<Machine> machines) {
    return Findings.some(machines.stream().map(Machine::address).toList());
  }

  private boolean isBehind(Node node, Clues.Barrier barrier) {
    return clues.barriers().get(node.address()) == barrier;
  }

  private void cutOff(List<Machine> machines) {
    machines.forEach(machine -> machine.processes().forEach(found::cutOff));
  }

  private void silent() {
    List<Machine> silent =
        machines(node -> !node.reachable() && !clues.barriers().containsKey(node.address()));
    cutOff(silent);
    if (areMost(silent, machines(node -> true))) {
      found.add(
          Problem.MOST_MACHINES_DOWN,
          Level.CRITICAL,
          addresses(silent),
          "these %d machines do not answer: %s"
              .formatted(silent.size(), silent.getFirst().faults()),
          Remedy.of("start Martlet there, or check the network between them and this machine"));
      return;
    }
    for (Machine machine : silent) {
      String services =
          machine.processes().stream()
              .flatMap(node -> node.services().stream())
              .collect(Collectors.joining(", "));
      found.add(
          Problem.MACHINE_DOWN,
          Level.CRITICAL,
          machine.address(),
          "it does not answer (" + services + "): " + machine.faults(),
          Remedy.of(restart(machine)));
    }
  }

  private String restart(Machine machine) {
    String start = "start it, or look at its log";
    if (machine.processes().stream().noneMatch(status.nodes()::contains)) {
      return start + "; meanwhile clients need another proxy";
    }
    if (status.copies().policies().stream().anyMatch(ConsistencyReading::lacksAMajority)) {
      return start + "; until it is back, some objects lack a majority of their replicas";
    }
    if (status.erasure().stream().anyMatch(Erasure::lacksFragments)) {
      return start + "; until it is back, some bodies have too few fragments to be read";
    }
    return start
        + "; meanwhile the other machines serve its data. If it is gone for good, "
        + clues
            .remedies()
            .giveUp(
                machine.address().replaceFirst(":" + Ports.USUAL.object() + "$", ""),
                status.erasure().stream().anyMatch(policy -> policy.scheme() != null));
  }

  private void generations() {
    List<Machine> others = machines(node -> isBehind(node, Clues.Barrier.GENERATION));
    if (!others.isEmpty()) {
      cutOff(others);
      found.add(
          Problem.OTHER_GENERATION,
          Level.CRITICAL,
          addresses(others),
          "its release speaks another protocol generation than this machine's, so they refuse each other",
          Remedy.of(ProtocolGeneration.REMEDY));
    }
  }

  private void certificates() {
    List<Machine> refused = machines(node -> isBehind(node, Clues.Barrier.CERTIFICATE));
    cutOff(refused);
    for (Machine machine : refused) {
      found.add(
          Problem.CERTIFICATE_REFUSED,
          Level.CRITICAL,
          machine.address(),
          "its certificate is not accepted: " + machine.faults(),
          Remedy.of(clues.remedies().certificate()));
    }
  }

  private void clocks() {
    List<Machine> known = machines(node -> node.clockSeconds() != null);
    List<Machine> off =
        known.stream()
            .filter(machine -> Math.abs(machine.clock()) > CLOCK_WARNING_SECONDS)
            .toList();
    if (off.isEmpty()) {
      return;
    }
    double first = off.getFirst().clock();
    if (areMost(off, known)
        && off.stream()
            .allMatch(machine -> Math.abs(machine.clock() - first) <= CLOCK_WARNING_SECONDS)) {
      List<Machine> withThis = known.stream().filter(machine -> !off.contains(machine)).toList();
      clock(withThis, -first, "the other machines'");
    } else {
      off.forEach(machine -> clock(List.of(machine), machine.clock(), "this machine's"));
    }
  }

  /// @param machines empty for one that is no server: this one
  private void clock(List<Machine> machines, double ahead, String others) {
    boolean isRefused = isRefused(ahead) && !machines.isEmpty();
    if (isRefused) {
      cutOff(machines);
    }
    found.add(
        Problem.CLOCK_OFF,
        isRefused ? Level.CRITICAL : Level.WARNING,
        machines.isEmpty() ? Warnings.HERE : addresses(machines),
        "its clock is %s %s %s"
            .formatted(
                Words.duration(Math.round(Math.abs(ahead))),
                ahead > 0 ? "ahead of" : "behind",
                others),
        Remedy.of(
            "let NTP run on all machines: servers more than five minutes apart refuse each other"));
  }

  /// A clock that is far from the other machines' has its warning already.
  private void doubts() {
    List<Machine> known = machines(node -> node.clockSeconds() != null);
    List<Machine> doubted =
        known.stream().filter(machine -> clues.leaps().containsKey(machine.host())).toList();
    if (doubted.isEmpty() || known.stream().anyMatch(machine -> isRefused(machine.clock()))) {
      return;
    }
    Duration leap = clues.leaps().get(doubted.getFirst().host());
    boolean takesWrites = requireNonNull(leap).compareTo(WitnessedClock.FAR.negated()) >= 0;
    Level level = leap.compareTo(WitnessedClock.TRIAL) < 0 ? Level.NOTE : Level.WARNING;
    found.add(
        Problem.CLOCK_IN_DOUBT,
        takesWrites ? level : Level.CRITICAL,
        addresses(doubted),
        "its clock is in doubt: it is %s %s than expected, so %s"
            .formatted(
                Words.duration(leap.abs().toSeconds()),
                leap.isPositive() ? "later" : "earlier",
                takesWrites
                    ? "expiry, lifecycle rules and the ends of locks wait for up to a day"
                    : "writes are refused"),
        Remedy.anywhere(
            "if the date there is wrong, set it. If it is right, confirm it",
            "martlet confirm-clock"));
  }

  private static boolean isRefused(double clockSeconds) {
    return Math.abs(clockSeconds) > BackendSignature.WINDOW.toSeconds() - CLOCK_WARNING_SECONDS;
  }

  /// A machine whose clock is far off refuses every signature, and has its warning already.
  private void secrets() {
    Set<String> untimely =
        machines(node -> true).stream()
            .filter(machine -> isRefused(machine.clock()))
            .map(Machine::host)
            .collect(Collectors.toSet());
    Predicate<Node> timely = node -> !untimely.contains(Findings.host(node.address()));
    Predicate<Node> refuses = timely.and(node -> isBehind(node, Clues.Barrier.SIGNATURE));
    List<Machine> refusing = machines(refuses);
    List<Machine> accepting = machines(timely.and(Node::reachable).and(refuses.negate()));
    if (refusing.isEmpty()) {
      return;
    }
    String copy = "copy the secret from the cluster.toml of another machine into its own";
    if (accepting.isEmpty()) {
      // Storage servers tell their state to everybody, and only proxies ask for a signature.
      boolean isBlind =
          refusing.stream()
              .flatMap(machine -> machine.processes().stream())
              .anyMatch(node -> !node.reachable());
      found.add(
          Problem.OTHER_SECRET_HERE,
          isBlind ? Level.CRITICAL : Level.NOTE,
          Warnings.HERE,
          "the servers refuse its secret",
          Remedy.of(copy));
      return;
    }
    List<Machine> odd = refusing.size() > accepting.size() ? accepting : refusing;
    cutOff(odd);
    found.add(
        Problem.OTHER_SECRET,
        Level.CRITICAL,
        addresses(odd),
        "it has another secret than the other servers, so they refuse each other",
        Remedy.of(copy + ", and reload or restart its servers"));
  }

  /// This is the first sign of a disk that hangs: a server that has to read it does not answer.
  private void silences(String node, List<Clues.Silence> silences) {
    boolean ofDevices = silences.stream().anyMatch(one -> one.of() == Clues.Silence.Of.DEVICES);
    found.add(
        Problem.NO_REPORT,
        ofDevices ? Level.CRITICAL : Level.WARNING,
        node,
        "it does not say %s: %s"
            .formatted(
                silences.stream()
                    .map(Clues.Silence::of)
                    .distinct()
                    .sorted()
                    .map(Clues.Silence.Of::words)
                    .collect(Collectors.joining(", nor ")),
                silences.getFirst().fault()),
        Remedy.of(
            ofDevices
                ? "a disk of that machine may hang: look at its kernel's log, and at the server's"
                : "look at its log; the figures below leave it out"));
  }

  private void versions() {
    Set<String> versions =
        status.processes().stream()
            .flatMap(node -> Stream.ofNullable(node.version()))
            .collect(Collectors.toCollection(TreeSet::new));
    // The problem of another generation already says that the versions differ.
    if (versions.size() > 1 && !clues.barriers().containsValue(Clues.Barrier.GENERATION)) {
      found.add(
          Problem.MIXED_VERSIONS,
          Level.NOTE,
          "nodes",
          "they run different versions: " + String.join(", ", versions),
          Remedy.of("finish the upgrade"));
    }
  }
}
