package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Digest;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.MissingRecords;
import org.martlet.replicator.plan.PassStep;

/// What a pass lets a device forget while another primary does not answer.
class LostPrimaryTest {
  private static final Duration AGE = Duration.ofDays(7);
  private static final List<RingDevice> DEVICES = List.of(device(0), device(1), device(2));
  private static final Ring RING = Ring.of(1, DEVICES, new int[][] {{0, 0}, {1, 1}, {2, 2}}, 1);

  private final Set<DeviceId> silent = new HashSet<>();
  private final Set<PartitionId> clean = new HashSet<>();
  private final Set<PartitionId> alone = new HashSet<>();
  private List<Ring> previous = List.of();
  private OptionalInt previousOfPeers = OptionalInt.of(0);
  private long ringOfPeers = RING.version();
  private Instant now = Instant.ofEpochSecond(1_700_000_000);
  private final PeerHealth health = new PeerHealth(() -> now, Duration.ofHours(1));

  private static RingDevice device(int id) {
    return RingDevice.of(new DeviceId(id), 1, id, "10.0.0." + id, 6201, "d" + id, 1);
  }

  @BeforeEach
  void loseOne() {
    silent.add(new DeviceId(2));
  }

  private void pass() throws LocalFault {
    Timestamp lapsed = Timestamp.of(now.minus(AGE));
    Pass pass =
        new Pass(
            RING,
            new DeviceId(0),
            new Pass.Ages(Duration.ZERO, lapsed, lapsed, lapsed, ImmutableSortedMap.of()),
            hash -> false,
            health,
            new Progress(Space.CONTAINERS, "d0", () -> now),
            new MissingRecords(false),
            new FullPeers(RING, new DeviceId(0), previous, Set.of()),
            () -> true);
    clean.clear();
    alone.clear();
    new DevicePass(
            pass,
            DevicePass.Report.NONE,
            new SameEverywhere(),
            new DevicePass.Shared(),
            InlineWorkers.ofNode(),
            () -> now)
        .run(true, Routine.NONE);
  }

  @Test
  void itIsWaitedForUntilTheReclaimAgeAndThenOnlyWhatCanBeToldAgainIsForgotten() throws Exception {
    pass();
    assertThat(clean).isEmpty();
    assertThat(alone).isEmpty();
    now = now.plus(AGE).plusSeconds(1);
    pass();
    assertThat(clean).isEmpty();
    assertThat(alone).containsExactlyInAnyOrder(new PartitionId(0), new PartitionId(1));
  }

  @Test
  void nothingIsForgottenByTheLastOneThatIsLeft() throws Exception {
    silent.add(new DeviceId(1));
    pass();
    now = now.plus(AGE).plusSeconds(1);
    pass();
    assertThat(alone).isEmpty();
  }

  @Test
  void onceItIsBackEverythingCanBeForgotten() throws Exception {
    pass();
    now = now.plus(AGE).plusSeconds(1);
    silent.clear();
    health.answered(DEVICES.get(2));
    pass();
    assertThat(clean).hasSize(2);
    assertThat(alone).isEmpty();
  }

  @Test
  void nothingIsForgottenThatAFormerPrimaryMayStillBring() throws Exception {
    silent.clear();
    List<RingDevice> four = List.of(device(0), device(1), device(2), device(3));
    previous = List.of(Ring.of(1, four, new int[][] {{0, 0}, {1, 1}, {2, 3}}, 0));
    previousOfPeers = OptionalInt.of(1);

    pass();

    assertThat(clean).containsExactly(new PartitionId(0));
  }

  @Test
  void aServerThatHasJoinedDuringAMoveForgetsNothingWhileItsPeersMayKnowMore() throws Exception {
    silent.clear();
    for (OptionalInt told : List.of(OptionalInt.of(1), OptionalInt.empty())) {
      previousOfPeers = told;
      pass();
      assertThat(clean).isEmpty();
    }
  }

  /// The peers differ, and fail the test if the pass goes on to compare with them.
  @Test
  void aDeviceThatHasMissedARingSendsNothingAsAPrimary() throws Exception {
    silent.clear();
    ringOfPeers++;

    pass();

    assertThat(clean).isEmpty();
  }

  /// Every device has the same, or does not answer.
  private final class SameEverywhere implements SpaceExchange {
    @Override
    public Replica local() {
      return peer(DEVICES.get(0));
    }

    @Override
    public Replica peer(RingDevice device) {
      return new Same(device.id());
    }

    @Override
    public Comparison compare(Pass pass, RingDevice peer, HashRange range) {
      throw new IllegalStateException("nothing differs");
    }

    @Override
    public Handover giveAway(Pass pass, PassStep.GiveAway step) {
      return Handover.NOTHING;
    }

    @Override
    public Reclaim beginReclaim(Pass pass) {
      return new Reclaim() {
        @Override
        public Reclaimed finish(Set<PartitionId> partitions) {
          clean.addAll(partitions);
          return Reclaimed.NOTHING;
        }

        @Override
        public Reclaimed finishAlone(Set<PartitionId> partitions) {
          alone.addAll(partitions);
          return Reclaimed.NOTHING;
        }
      };
    }
  }

  private final class Same implements Replica {
    private final DeviceId id;

    Same(DeviceId id) {
      this.id = id;
    }

    private void answer() throws ReplicaFault {
      if (silent.contains(id)) {
        throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "it is away");
      }
    }

    @Override
    public SortedMap<PartitionId, Digest> roots(int partPower) {
      SortedMap<PartitionId, Digest> roots = new TreeMap<>();
      roots.put(new PartitionId(0), new Digest(1, 2));
      roots.put(new PartitionId(1), new Digest(3, 4));
      return roots;
    }

    @Override
    public SortedMap<PartitionId, Digest> differing(
        int partPower, SortedMap<PartitionId, Digest> ours) throws ReplicaFault {
      answer();
      return ringOfPeers > RING.version() ? ours : new TreeMap<>();
    }

    @Override
    public long ringVersion(Space space) {
      return ringOfPeers;
    }

    @Override
    public OptionalInt previousRings(Space space, long version) throws ReplicaFault {
      answer();
      return previousOfPeers;
    }

    @Override
    public LeafDigests leaves(int partPower, PartitionId partition, int bits) {
      throw new IllegalStateException("nothing differs");
    }

    @Override
    public boolean inTouch(boolean whole) {
      return whole;
    }
  }
}
