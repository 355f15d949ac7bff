package org.martlet.control.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.common.protocol.Consistency.AVAILABLE;
import static org.martlet.common.protocol.Consistency.STRONG;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;

class ConsistencyReadingTest {
  private static final Instant NOW = Instant.parse(Samples.NOW);
  private static final List<Long> ONE_AWAY = List.of(0L, 0L, 12L, 4L);
  private static final List<Long> TWO_AWAY = List.of(0L, 8L, 8L, 0L);

  private Optional<Instant> continued = Optional.empty();
  private long handoffs;
  private long due;

  private List<String> problems(Consistency consistency, List<Long> online) {
    ClusterStatus.PolicyCopies copies =
        new ClusterStatus.PolicyCopies(0, "Policy-0", online, null, online, 0);
    ClusterStatus.Pass pass =
        new ClusterStatus.Pass(
            "n1:6200",
            "d1",
            "object",
            3,
            "idle",
            0,
            0,
            null,
            0,
            0,
            0,
            handoffs,
            0,
            0,
            0,
            Samples.NOW,
            List.of(),
            List.of(),
            List.of());
    ClusterStatus.Reads reads =
        new ConsistencyReading(StoragePolicies.single(consistency), continued)
            .status(
                new ClusterStatus.Copies("", "", true, List.of(copies)),
                List.of(pass),
                new ClusterStatus.Outbox(0, due, 0));
    List<String> problems =
        ConsistencyReading.note(reads).stream().map(ClusterStatus.Warning::problem).toList();
    assertThat(reads.current()).isEqualTo(problems.isEmpty());
    return problems;
  }

  @Test
  void onlyAvailableGoesOnWithoutAMajority() {
    assertThat(problems(AVAILABLE, ONE_AWAY)).isEmpty();
    assertThat(problems(STRONG, TWO_AWAY)).isEmpty();
    assertThat(problems(AVAILABLE, TWO_AWAY))
        .containsExactly(
            "reads may be stale: some names have no majority of their replicas online");
  }

  @Test
  void readsMayBeStaleUntilReplicationHasCaughtUp() {
    continued = Optional.of(NOW.plusSeconds(1));
    assertThat(problems(AVAILABLE, ONE_AWAY)).singleElement().asString().contains("went on");

    continued = Optional.of(NOW.minusSeconds(1));
    assertThat(problems(AVAILABLE, ONE_AWAY)).isEmpty();
    handoffs = 1;
    assertThat(problems(AVAILABLE, ONE_AWAY)).hasSize(1);
    handoffs = 0;
    due = 1;
    assertThat(problems(AVAILABLE, ONE_AWAY)).hasSize(1);
  }
}
