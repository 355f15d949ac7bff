package org.martlet.control.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.ring.Ring;
import org.martlet.control.cluster.LayoutCopies;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.health.Reach;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.PartPowers;

/// What the control plane asks at N and at 10 N machines. [HallSimTest] has the full size.
class ControlTalkTest {

  private static final Map<Integer, Layout> LAYOUTS =
      Map.of(8, SimulatedMachines.replicated(8, 1), 80, SimulatedMachines.replicated(80, 1));

  @TempDir Path directory;

  private SimulatedMachines machines(int count) throws Exception {
    return new SimulatedMachines(directory, LAYOUTS.get(count));
  }

  /// Stores a wish and carries it out, as `martlet cluster apply` does.
  static Plan apply(SimulatedMachines machines, UnaryOperator<Layout> wish) {
    LayoutStore store = new LayoutStore(machines.cluster, machines.client);
    Layout wished = store.change(wish);
    Plan plan = Plan.of(wished, Map.of(), SimulatedMachines.NOW);
    PrintWriter out = new PrintWriter(Writer.nullWriter());
    assertThat(
            new Rollout(machines.cluster, machines.client, store, out, Optional.empty())
                .run(wished, plan))
        .isTrue();
    return plan;
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 80})
  void aMachineGetsEachRevisionOnce(int count) throws Exception {
    SimulatedMachines machines = machines(count);

    Plan plan = apply(machines, layout -> SimulatedMachines.joined(layout, count + 1, 1));

    long revisions = 1 + plan.steps();
    assertThat(machines.talk().records()).isLessThanOrEqualTo(revisions * (count + 1 + 2));
    assertThat(machines.revisionOf("m" + count)).isEqualTo(machines.stored().revision());
  }

  @Test
  void manyMachinesGetOnlyWhatHasChangedButOneThatIsBehindTheWhole() throws Exception {
    SimulatedMachines machines = machines(80);
    machines.down.add("m7");
    new LayoutStore(machines.cluster, machines.client)
        .change(layout -> SimulatedMachines.joined(layout, 81, 1));
    machines.down.clear();
    machines.talk();

    Layout stored =
        new LayoutStore(machines.cluster, machines.client)
            .change(layout -> SimulatedMachines.joined(layout, 82, 1));

    assertThat(machines.talk().records())
        .as("the store twice, m1, and the ports of m7")
        .isBetween(4L, 6L);
    assertThat(stored.members())
        .allMatch(one -> machines.revisionOf(one.address()) == stored.revision());
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 80})
  void aNewerRecordIsFetchedFromOneMachine(int count) throws Exception {
    SimulatedMachines machines = machines(count);
    Layout known = machines.stored();
    machines.changeElsewhere(known);
    machines.down.add("m1");
    LayoutCopies copies = new LayoutCopies(machines.cluster, machines.client);

    assertThat(copies.newest(copies.servers(known), known.revision()).map(Layout::revision))
        .contains(known.revision() + 1);
    assertThat(machines.talk().records()).isOne();
  }

  @Test
  void aMachineOfALargeClusterThatReachesFewOthersIsIsolated() throws Exception {
    SimulatedMachines machines = machines(80);
    IntStream.rangeClosed(9, 80).forEach(number -> machines.down.add("m" + number));

    assertThat(Reach.of(machines.cluster, machines.http).whyIsolated().get())
        .singleElement()
        .asString()
        .contains("24 of 240");
  }

  @Test
  void aMachineThatWasAwayTakesRingsThatWereSplitSeveralTimes() throws Exception {
    SimulatedMachines machines = machines(8);
    Layout split = SimulatedMachines.applied(PartPowers.chosen(machines.stored(), 10));
    machines.changeElsewhere(split);

    new LayoutCopies(machines.cluster, machines.client).spread(machines.stored());

    assertThat(machines.cluster.containerRing().current().partPower()).isEqualTo(10);
    assertThat(machines.cluster.containerRing().previous())
        .extracting(Ring::partPower)
        .containsExactly(8);
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 80})
  void aCheckOfReadinessProbesABoundedNumberOfServers(int count) throws Exception {
    SimulatedMachines machines = machines(count);
    machines.down.add("m2");

    assertThat(Reach.of(machines.cluster, machines.http).whyIsolated().get()).isEmpty();

    assertThat(machines.talk().requests()).isLessThanOrEqualTo(36);
  }
}
