package org.martlet.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.control.cluster.HealthConfig;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.ClusterStatus.PeerDown;
import org.martlet.control.status.ClusterStatus.PeerFault;
import org.martlet.control.status.ClusterStatus.Warning;

class ReplicationWarningsTest {
  private static final String REFUSED = "Connection refused";
  private static final List<String> RINGS = List.of("object", "container", "account");

  /// As three nodes tell of a fourth, each for all its rings.
  private static List<ClusterStatus.Pass> passes(List<PeerDown> down, List<PeerFault> faults) {
    List<ClusterStatus.Pass> passes = new ArrayList<>();
    for (String node : List.of("n1:6200", "n2:6200", "n3:6200")) {
      RINGS.forEach(ring -> passes.add(Samples.pass(node, ring, List.of(), down, faults)));
    }
    return passes;
  }

  private static List<Warning> warnings(
      List<ClusterStatus.Node> nodes, List<ClusterStatus.Pass> passes) {
    ClusterStatus status =
        Samples.status(nodes, List.of(), List.of(), passes, new ClusterStatus.Outbox(0, 0, 0));
    return new Warnings(status, Samples.NO_CLUES, HealthConfig.DEFAULT, Instant.parse(Samples.NOW))
        .added()
        .warnings();
  }

  private static PeerDown down(String address) {
    return new PeerDown(
        "n4:6200/d1", address, Samples.NOW, address + "/d1: cannot connect: " + REFUSED);
  }

  @Test
  void aNodeThatAnswersButNotWhereReplicationAsksIsWarnedOfOnceWithThatAddress() {
    assertThat(
            warnings(
                List.of(Samples.node("n4:6200", null)),
                passes(List.of(down("old:6200")), List.of())))
        .singleElement()
        .satisfies(
            warning -> {
              assertThat(warning.level()).isEqualTo(Level.WARNING);
              assertThat(warning.about()).isEqualTo("n4:6200");
              assertThat(warning.problem())
                  .contains(
                      "not to repair at old: cannot connect: " + REFUSED,
                      "n1:6200, n2:6200, n3:6200");
              assertThat(warning.advice()).contains("--change-replication-ip");
            });
  }

  @Test
  void aNodeThatIsDownIsNotToldOfAgainByThoseWhoMissIt() {
    List<ClusterStatus.Pass> passes =
        passes(List.of(down("n4:6200")), List.of(new PeerFault("n4:6200/d1", REFUSED)));
    assertThat(warnings(List.of(Samples.node("n4:6200", REFUSED)), passes))
        .singleElement()
        .extracting(Warning::level)
        .isEqualTo(Level.CRITICAL);
  }

  @Test
  void aDeviceThatIsKnownToBeBrokenIsNotToldOfAgain() {
    ClusterStatus status =
        Samples.status(
            List.of(Samples.node("n4:6200", null)),
            List.of(Samples.device("n4:6200", "d1", "not_mounted", null)),
            List.of(),
            passes(List.of(down("n4:6200")), List.of()),
            new ClusterStatus.Outbox(0, 0, 0));
    assertThat(
            new Warnings(status, Samples.NO_CLUES, HealthConfig.DEFAULT, Instant.parse(Samples.NOW))
                .added()
                .warnings())
        .singleElement()
        .extracting(Warning::about)
        .isEqualTo("n4:6200 d1");
  }

  /// Else nobody could wait for a healthy cluster between the machines that get a new policy.
  @Test
  void aNodeThatDoesNotKnowARingYetIsWellWithoutItsReplication() {
    List<PeerDown> down = List.of(down("n4:6200"));
    List<PeerFault> faults = List.of(new PeerFault("n4:6200/d1", "it answered 503"));
    ClusterStatus status =
        Samples.status(
            List.of(Samples.node("n4:6200", null)),
            List.of(),
            List.of(
                new ClusterStatus.RingState(
                    "object-1",
                    4,
                    4,
                    true,
                    List.of(new ClusterStatus.Lag("n4:6200", -1, false)),
                    false)),
            List.of(Samples.pass("n1:6200", "object-1", List.of(), down, faults)),
            new ClusterStatus.Outbox(0, 0, 0));
    assertThat(
            new Warnings(status, Samples.NO_CLUES, HealthConfig.DEFAULT, Instant.parse(Samples.NOW))
                .added()
                .warnings())
        .singleElement()
        .extracting(Warning::level)
        .isEqualTo(Level.NOTE);
  }

  @Test
  void whatFailedInTheLastPassIsOneNoteWhereAllAnswerAgain() {
    List<ClusterStatus.Pass> passes =
        passes(List.of(), List.of(new PeerFault("n4:6200/d1", REFUSED)));
    assertThat(warnings(List.of(Samples.node("n4:6200", null)), passes))
        .singleElement()
        .extracting(Warning::level)
        .isEqualTo(Level.NOTE);
  }

  @Test
  void whatFailedInTheLastPassIsWarnedOfWhileAnotherNodeIsDown() {
    List<ClusterStatus.Pass> passes =
        passes(List.of(), List.of(new PeerFault("n4:6200/d1", REFUSED)));
    assertThat(
            warnings(
                List.of(Samples.node("n4:6200", null), Samples.node("n5:6200", REFUSED)), passes))
        .extracting(Warning::level)
        .containsExactly(Level.CRITICAL, Level.WARNING);
  }

  @Test
  void aPauseIsToldOfOnceANode() {
    List<ClusterStatus.Pass> passes =
        RINGS.stream()
            .map(ring -> Samples.pass("n1:6200", ring, List.of("paused"), List.of(), List.of()))
            .toList();
    assertThat(warnings(List.of(Samples.node("n1:6200", null)), passes))
        .singleElement()
        .extracting(Warning::problem)
        .isEqualTo("repair is paused");
  }
}
