package org.martlet.e2e.chaos;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.e2e.chaos.Damage.Kind;

/// Keeps the [Timeline] and the checker in step with what is done to the cluster.
///
/// Threads: one at a time.
final class Stage {
  private static final int STRIDE_WHILE_STARTING = 4;

  interface Action {
    void run() throws IOException;
  }

  private final MachineCluster cluster;
  private final CheckerProcess checker;
  private final Timeline timeline;

  Stage(MachineCluster cluster, CheckerProcess checker, Timeline timeline) {
    this.cluster = cluster;
    this.checker = checker;
    this.timeline = timeline;
  }

  /// Causes a fault. The checker learns of it before, but its balancer only afterwards.
  void strike(Fault fault, Damage damage, Action action) throws IOException {
    timeline.begin(fault.toString(), damage);
    checker.grade(timeline.grade());
    action.run();
    timeline.struck();
    checker.avoid(timeline.machinesAway());
  }

  /// Waits for a moment at which requests are under way.
  void awaitRequests() {
    checker.tell("beat");
  }

  /// Waits until the cluster is well. Lost copies are still missing then.
  void recover() throws IOException {
    quietly(cluster::awaitWell);
    end(damage -> damage.kind() != Kind.COPIES && damage.kind() != Kind.NONE);
  }

  /// Waits until the proxies of these machines answer, and sends all clients there, although they
  /// may still have to refuse them.
  void expect(ChaosMachine... some) throws IOException {
    quietly(() -> cluster.awaitListening(List.of(some)));
    Set<Integer> away = new HashSet<>(timeline.machinesAway());
    Stream.of(some).map(ChaosMachine::number).forEach(away::remove);
    checker.avoid(away);
  }

  /// Clients must not starve the processes that start, nor do more work on a slower host.
  void quietly(Action action) throws IOException {
    checker.tell("stride " + STRIDE_WHILE_STARTING);
    action.run();
    checker.tell("stride 1");
  }

  void end(Predicate<Damage> mended) {
    timeline.end(mended);
    checker.grade(timeline.grade());
    checker.avoid(timeline.machinesAway());
  }

  /// Takes note of the rings as they are now.
  void ringsChanged() throws IOException {
    timeline.place(cluster.quorums());
  }

  /// Tells clients a machine's new address.
  void moved(ChaosMachine machine) {
    checker.tell("moved " + machine.number() + " " + machine.url());
  }
}
