package org.martlet.e2e.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.martlet.cli.change.ApplyCommand;
import org.martlet.cli.status.RepairCommand;
import org.martlet.cli.status.StatusCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess.Finished;

/// The cluster of the README: `cluster init` on the first machine, `cluster join` on the others,
/// and `cluster apply`.
public class Cluster<M extends Machine> implements AutoCloseable {
  private final List<M> machines = new ArrayList<>();
  private final Ledger ledger = new Ledger();

  /// A machine that ends with the cluster. This does not start it.
  public final M add(M machine) {
    machines.add(machine);
    return machine;
  }

  public final List<M> machines() {
    return List.copyOf(machines);
  }

  /// @param number from 1
  public final M machine(int number) {
    return machines.get(number - 1);
  }

  public final Ledger ledger() {
    return ledger;
  }

  /// Founds it on the first machine.
  public void init() {
    machine(1).init().awaitReady();
  }

  /// All other machines join at once, and get their part of the data.
  ///
  /// @param options of `cluster apply`
  public void grow(String... options) {
    List<M> others = machines.subList(1, machines.size());
    others.forEach(other -> other.begin(machine(1).invitation() + " --serve" + other.options()));
    others.forEach(Machine::awaitReady);
    apply(options);
  }

  /// The machine at which the operator sits.
  public M here() {
    return machine(1);
  }

  public void apply(String... options) {
    List<String> all = new ArrayList<>(List.of(options));
    all.add("--yes");
    here().call(new ApplyCommand(), all.toArray(String[]::new));
  }

  /// Waits until `status` is healthy, and every disk votes. Meanwhile it starts repair passes.
  public void awaitVotes() {
    AtomicReference<Finished> status = new AtomicReference<>();
    boolean isWell =
        Waiting.until(
            Duration.ofMinutes(3),
            () -> {
              if (status.get() != null) {
                here().attempt(new RepairCommand(), "pass");
                Waiting.pause(Duration.ofSeconds(2));
              }
              status.set(here().attempt(new StatusCommand()));
              return status.get().exitCode() == 0 && !status.get().output().contains("no vote");
            });
    assertThat(isWell).as(status.get().output()).isTrue();
  }

  public String warnings() {
    return machines.stream().map(Machine::warnings).collect(Collectors.joining("\n"));
  }

  /// Kills all servers.
  @Override
  public void close() {
    machines.forEach(Machine::close);
  }
}
