package org.martlet.control.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Presence;
import org.martlet.control.layout.Steps;

/// `m2` holds old records while `m5` is emptied. All disks have the same name.
class HeldRecordsTest {
  private static final Layout FIVE = SimulatedMachines.replicated(5, 1);

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"object", "container"})
  void onlyAStepThatMakesTheHolderTheirPrimaryWaits(String ring) throws Exception {
    SimulatedMachines machines = new SimulatedMachines(directory, FIVE);
    LayoutStore store = new LayoutStore(machines.cluster, machines.client);
    Layout wished =
        store.change(
            now -> now.changing(now.named("m5").endpoint(), one -> one.with(Presence.DRAINING)));
    Plan plan = Plan.of(wished, Map.of(), SimulatedMachines.NOW);
    Rollout impatient =
        new Rollout(
            machines.cluster,
            machines.client,
            store,
            new PrintWriter(Writer.nullWriter()),
            Optional.of(Instant.EPOCH));

    List<Integer> held = new ArrayList<>(ofOthers(wished, ring));
    machines.held.put("m2", ring, held);
    assertThatThrownBy(() -> impatient.run(wished, plan))
        .hasMessageContaining("m2/d1 holds old records");
    assertThat(machines.stored().revision()).isEqualTo(wished.revision());

    Steps.all(wished, SimulatedMachines.NOW).forEach(step -> held.retainAll(ofOthers(step, ring)));
    assertThat(held).isNotEmpty();
    assertThat(impatient.run(wished, plan)).isTrue();
  }

  private static List<Integer> ofOthers(Layout layout, String name) {
    Ring ring = layout.ring(name).orElseThrow().ring();
    return IntStream.range(0, ring.partitionCount())
        .filter(
            each ->
                ring.primaries(new PartitionId(each)).stream()
                    .noneMatch(one -> one.ip().equals("m2")))
        .boxed()
        .toList();
  }
}
