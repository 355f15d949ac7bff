package org.martlet.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.ReferenceLines;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CodedBody;

class UsedSpaceTest {
  /// 1,000 bytes with three replicas.
  private static final ClusterStatus.Capacity CAPACITY =
      new ClusterStatus.Capacity(
          10_000,
          3_500,
          6_500,
          true,
          List.of(new ClusterStatus.PolicyCapacity(0, "p", 3, 1, 1_000, null, null, null, 0)),
          new ClusterStatus.ObjectCounts(null, 1, 0),
          null);

  private static final CodedBody BODY =
      new CodedBody(
          new BodyId(Timestamp.ofTicks(1)),
          0,
          0,
          new Scheme(2, 1),
          2,
          0,
          List.of(0, 0, 0),
          Instant.EPOCH);

  private static final UsedSpace.OnDevices DEVICES = new UsedSpace.OnDevices(3_000, 200);

  @Test
  void theFiguresAddUpToTheUsedSpace() {
    assertThat(
            UsedSpace.of(CAPACITY, DEVICES, Optional.of(new PartsSurvey.Bytes(100, 400, 400)), 50))
        .isEqualTo(new UsedSpace(1_500, 300L, 1_200, 200, 300));
  }

  @Test
  void partsThatTwoRemoversWaitForCountOnce() {
    assertThat(
            UsedSpace.of(CAPACITY, DEVICES, Optional.of(new PartsSurvey.Bytes(100, 400, 400)), 800))
        .isEqualTo(new UsedSpace(1_500, 300L, 1_200, 200, 300));
  }

  @Test
  void removersKnowMoreThanTheListingsOfALargeAccount() {
    assertThat(
            UsedSpace.of(CAPACITY, DEVICES, Optional.of(new PartsSurvey.Bytes(100, 0, 900)), 400))
        .isEqualTo(new UsedSpace(1_500, 300L, 1_200, 200, 300));
  }

  @Test
  void withoutListingsOnlyTheRemoversTellOfParts() {
    UsedSpace used = UsedSpace.of(CAPACITY, DEVICES, Optional.empty(), 50);
    assertThat(used).isEqualTo(new UsedSpace(2_850, null, 150, 200, 300));
    assertThat(used.text()).startsWith("objects and open uploads ");
  }

  @Test
  void fragmentsThatWaitForTheSweeperAreDeadAndCountOnce() {
    List<Note> notes =
        LongStream.rangeClosed(1, 1_001)
            .mapToObj(i -> new Note(i, new ObjectHash(i, 0), BODY))
            .toList();
    Endpoint server = new Endpoint("127.0.0.1", 1);
    long bytes =
        ReplacedBodies.bytes(
            Stream.of("d1", "d2", "away").map(it -> new ReplacedBodies.Device(server, it)).toList(),
            asked ->
                asked.target().startsWith("/away")
                    ? new byte[0]
                    : ReferenceLines.encodeNotes(
                        asked.target().contains("after=0")
                            ? notes.subList(0, 1_000)
                            : notes.subList(1_000, 1_001)));
    assertThat(bytes).isEqualTo(3_003);
    UsedSpace used = new UsedSpace(4_000, 0L, 0, 200, 300);
    assertThat(used.withDead(bytes)).isEqualTo(new UsedSpace(997, 0L, 0, 3_203, 300));
    assertThat(used.withDead(9_000)).isEqualTo(new UsedSpace(0, 0L, 0, 4_200, 300));
  }

  @Test
  void listingsThatAreBehindMakeNoFigureNegative() {
    assertThat(
            UsedSpace.of(CAPACITY, DEVICES, Optional.of(new PartsSurvey.Bytes(900, 900, 900)), 0))
        .isEqualTo(new UsedSpace(0, 300L, 2_700, 200, 300));
  }
}
