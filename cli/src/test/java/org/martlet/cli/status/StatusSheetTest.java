package org.martlet.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.control.cluster.HealthConfig;
import org.martlet.control.operator.Sheet;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.Samples;
import org.martlet.control.status.Warnings;
import org.martlet.ringbuilder.cli.Paint;

class StatusSheetTest {
  private static final long TERABYTES = 14_500_000_000_000L;
  private static final String FAULT =
      "cannot connect to 10.100.200.13:6200: Connection refused, and whatever else a server may"
          + " add";

  private static ClusterStatus.Device device(String node) {
    return new ClusterStatus.Device(
        node,
        "d12",
        1,
        12,
        14_500,
        "not_mounted",
        "its directory is no mount point",
        new ClusterStatus.DiskSize(TERABYTES, TERABYTES / 2, TERABYTES / 2, 0.5, "a"),
        123_456_789,
        TERABYTES / 2,
        12,
        TERABYTES,
        123,
        0,
        12,
        3,
        1_000,
        12.5,
        1_250.5,
        Samples.NOW,
        Samples.NOW,
        List.of());
  }

  private static ClusterStatus.Pass pass(String node) {
    return new ClusterStatus.Pass(
        node,
        "d12",
        "container",
        12_345,
        "comparing",
        123_456,
        123_456,
        100_000L,
        100_000_000,
        7_000_000,
        TERABYTES,
        1_024,
        1,
        1,
        0,
        Samples.NOW,
        List.of("10.100.200.13:6200/d1 does not answer to replication, at 10.101.200.13:6200"),
        List.of(new ClusterStatus.PeerDown("10.100.200.13:6200/d1", "x:6200", Samples.NOW, FAULT)),
        List.of(new ClusterStatus.PeerFault("10.100.200.14:6200/d1", FAULT)));
  }

  @Test
  void everyLineOfALargeClusterFitsIntoATerminal() {
    List<String> nodes = List.of("10.100.200.11:6200", "10.100.200.12:6200");
    ClusterStatus status =
        new Warnings(
                Samples.status(
                    List.of(
                        Samples.node("10.100.200.11:6200", null),
                        Samples.node("10.100.200.12:6200", FAULT)),
                    nodes.stream().map(StatusSheetTest::device).toList(),
                    List.of(
                        new ClusterStatus.RingState("object-12", 123, 120, false, List.of(), true)),
                    nodes.stream().map(StatusSheetTest::pass).toList(),
                    new ClusterStatus.Outbox(1_000, 1_000_000, 100_000)),
                Samples.NO_CLUES,
                HealthConfig.DEFAULT,
                Instant.parse(Samples.NOW))
            .added();
    String text = new StatusSheet(status, null, new Paint(false)).all();
    assertThat(text.lines())
        .allSatisfy(line -> assertThat(line.length()).as(line).isLessThanOrEqualTo(Sheet.WIDTH));
    assertThat(
            new StatusSheet(status, null, new Paint(true))
                .all()
                .replaceAll("\u001b\\[[0-9;]*m", ""))
        .as("colours move no word")
        .isEqualTo(text);
  }

  @Test
  void oneReasonToWaitIsToldOnceForAllPasses() {
    ClusterStatus status =
        Samples.status(
            List.of(),
            List.of(),
            List.of(),
            List.of(pass("n1:6200"), pass("n2:6200"), pass("n3:6200")),
            new ClusterStatus.Outbox(0, 0, 0));
    assertThat(new StatusSheet(status, null, new Paint(false)).all())
        .containsOnlyOnce("does not answer to replication")
        .containsPattern("n1:6200 d12 container\\s+and 2 more");
  }
}
