package org.martlet.replicator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.DeviceId;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.replicator.sweep.HandoverReports.Report;

/// What one server asks after a dead disk has left the ring.
class RestCheckTest {
  private long nanos;
  private int requests;
  private boolean isRebuilt;

  static Ring ring(int machines) {
    List<RingDevice> devices =
        IntStream.range(0, machines)
            .mapToObj(i -> RingDevice.of(new DeviceId(i), 1, i, "m" + i, 6200, "d1", 1))
            .toList();
    int[][] rows =
        IntStream.range(0, 3)
            .mapToObj(row -> IntStream.range(row, row + 512).map(i -> i % machines).toArray())
            .toArray(int[][]::new);
    return Ring.of(9, devices, rows, 2)
        .with(List.of(new Departure("m0", 6200, List.of("dead"), Instant.EPOCH, 1.0 / 3)));
  }

  private Report report(Endpoint server, int policy) {
    requests++;
    return new Report(2, Set.of("d1"), Set.of(), Set.of(), isRebuilt);
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 300})
  void whileItsDataIsRebuiltALookDoesNotGrowWithTheMachines(int machines) {
    RingHolder rings = new RingHolder(ring(machines));
    SweptCluster cluster =
        new SweptCluster(
            policy -> Optional.of(rings),
            null,
            null,
            null,
            this::report,
            ErasureTimes.DEFAULT,
            Duration.ofDays(7));
    RestCheck check =
        new RestCheck(
            cluster, 0, () -> Instant.EPOCH, () -> nanos += Duration.ofMinutes(1).toNanos());
    check.runIfDue();
    assertThat(rings.hasRested()).isTrue();

    requests = 0;
    IntStream.range(0, 100).forEach(look -> check.runIfDue());
    assertThat(requests).isLessThanOrEqualTo(200);
    assertThat(rings.awaited()).hasSize(1);

    isRebuilt = true;
    check.runIfDue();
    assertThat(rings.awaited()).isEmpty();
  }
}
