package org.martlet.replicator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.fragment.BodyCheck.Offer;
import org.martlet.common.fragment.BodyCheck.Replaces;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.MergeResult.Outcome;
import org.martlet.common.ring.Ring;

/// Device 0 has a record that the others deny.
class OrphanCheckTest extends SweepCase {
  private final OrphanCheck check = new OrphanCheck(cluster, nanos, Runnable::run);
  private final BodyName body = deleted();
  private final CodedBody coded = local.notes.firstEntry().getValue().body();

  private Optional<CodedBody> earlierForm = Optional.empty();

  private Outcome offer(Replaces replaces) {
    local.verdicts.put(body, Verdict.NAMED);
    Offer offer =
        new Offer(ObjectPath.object("a", "c", "o"), body.hash(), coded, replaces, earlierForm);
    return check.refusals(List.of(offer)).getOrDefault(offer, Outcome.MERGED);
  }

  private void sweepOthers() {
    devices.subList(3, 5).forEach(device -> device.fragments.clear());
  }

  @Test
  void aRecordOfAMajorityNeedsNoDeviceOfItsBody() {
    devices.get(1).verdicts.put(body, Verdict.NAMED);

    assertThat(offer(Replaces.ANOTHER_WRITE)).isEqualTo(Outcome.MERGED);
    assertThat(devices.get(3).requests).isZero();
  }

  @Test
  void fragmentsCountWhereverTheyAreAndArePinned() {
    devices.get(1).fragments.putAll(devices.get(3).fragments);
    sweepOthers();

    assertThat(offer(Replaces.ANOTHER_FORM)).isEqualTo(Outcome.MERGED);
    assertThat(devices.get(1).held).contains(body);
  }

  @Test
  void aRewriteWithoutABodyGoesAtOnce() {
    sweepOthers();
    devices.get(1).fragments.putAll(local.fragments);

    assertThat(offer(Replaces.ANOTHER_FORM)).isEqualTo(Outcome.BODY_GONE);
  }

  @Test
  void anotherWriteStaysWhileDisksMayComeBack() {
    sweepOthers();
    devices.get(3).since = wall.instant();
    assertThat(offer(Replaces.ANOTHER_WRITE)).isEqualTo(Outcome.BODY_MISSING);
    nanos.advance(cluster.reclaimAge());
    assertThat(offer(Replaces.NO_OBJECT)).isEqualTo(Outcome.BODY_MISSING);
    assertThat(check.kept()).isOne();
    nanos.advance(Duration.ofSeconds(1));
    assertThat(offer(Replaces.ANOTHER_WRITE)).isEqualTo(Outcome.BODY_GONE);
    assertThat(check.kept()).isZero();
    assertThat(check.found()).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWriteWhoseBodyWasSweptGoesAtOnceAlsoWhileAPrimaryIsAway(boolean isAway) {
    sweepOthers();
    devices.get(2).away = isAway;
    assertThat(offer(Replaces.ANOTHER_WRITE)).isEqualTo(Outcome.BODY_GONE);
    assertThat(offer(Replaces.NO_OBJECT)).isEqualTo(Outcome.BODY_GONE);
  }

  @Test
  void newDisksOfTheRecordAreNoWitnesses() {
    sweepOthers();
    devices.subList(1, 3).forEach(device -> device.since = wall.instant());
    assertThat(offer(Replaces.NO_OBJECT)).isEqualTo(Outcome.BODY_MISSING);
    devices.get(2).away = true;
    assertThat(offer(Replaces.NO_OBJECT)).isEqualTo(Outcome.BODY_AWAY);
  }

  @Test
  void aSilentPrimaryOfTheBodyLeavesItOpen() {
    sweepOthers();
    devices.get(3).away = true;

    assertThat(offer(Replaces.ANOTHER_FORM)).isEqualTo(Outcome.BODY_AWAY);
  }

  @Test
  void oneOfTwoPrimariesIsFilledWhileTheBodyIsAway() {
    records.replace(ring(2, 0, 1));
    devices.subList(3, 5).forEach(device -> device.away = true);
    assertThat(offer(Replaces.NO_OBJECT)).isEqualTo(Outcome.BODY_AWAY);

    devices.get(1).verdicts.put(body, Verdict.UNSURE);
    assertThat(offer(Replaces.NO_OBJECT)).isEqualTo(Outcome.MERGED);
    assertThat(offer(Replaces.ANOTHER_WRITE)).isEqualTo(Outcome.BODY_AWAY);
  }

  @Test
  void aMajorityOfTheFormerPrimariesIsEnough() {
    sweepOthers();
    devices.get(1).verdicts.put(body, Verdict.NAMED);
    records.replace(ring(2, 2, 3, 4));
    assertThat(offer(Replaces.NO_OBJECT)).isEqualTo(Outcome.MERGED);
  }

  @Test
  void silentDevicesThatHaveLeftTheRingMayHaveTheBody() {
    bodies.replace(
        Ring.of(
            1, bodies.current().devices().subList(0, 3), new int[][] {{0, 0}, {1, 1}, {2, 2}}, 2));
    devices.subList(3, 5).forEach(device -> device.away = true);
    assertThat(offer(Replaces.NO_OBJECT)).isEqualTo(Outcome.BODY_AWAY);
  }

  @Test
  void aRewriteGoesOnlyIfTheEarlierFormHasItsBody() {
    deleted();
    CodedBody earlier = local.notes.lastEntry().getValue().body();
    earlierForm = Optional.of(earlier);
    sweepOthers();
    assertThat(offer(Replaces.ANOTHER_FORM)).isEqualTo(Outcome.BODY_MISSING);

    for (int index : List.of(1, 2)) {
      ListedFragment fragment = ListedFragment.of(body.hash(), earlier, index);
      devices.get(2 + index).fragments.put(fragment.name(), fragment);
    }
    assertThat(offer(Replaces.ANOTHER_FORM)).isEqualTo(Outcome.BODY_GONE);
  }

  @Test
  void aSlowSearchProvesNothing() {
    devices.get(4).whenAsked = () -> nanos.advance(Duration.ofSeconds(61));

    assertThat(offer(Replaces.ANOTHER_FORM)).isEqualTo(Outcome.BODY_AWAY);
  }
}
