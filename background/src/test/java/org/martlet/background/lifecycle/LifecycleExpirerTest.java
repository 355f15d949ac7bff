package org.martlet.background.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.background.ServiceStatus;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.LockableVersion;

class LifecycleExpirerTest {
  private static final String AFTER_A_DAY = "id=r&on=true&form=single&prefix=tmp/&days=1";

  private final LifecycleWorld world = new LifecycleWorld(AFTER_A_DAY);

  private void passOnAll() {
    LifecycleWorld.PRIMARIES.forEach(world::pass);
  }

  private long deletions() {
    return world.cluster.log.stream().filter(line -> line.contains("DELETE")).count();
  }

  @Test
  void removesAtTheMidnightAfterTheAgeAndNotBefore() {
    world.put("tmp/1", LifecycleWorld.PRIMARIES);
    world.put("other", LifecycleWorld.PRIMARIES);
    world.now = world.now.plus(Duration.ofHours(36));
    passOnAll();
    assertThat(deletions()).isZero();
    world.now = world.now.plus(Duration.ofMinutes(6));
    passOnAll();
    assertThat(world.isThere("tmp/1")).isFalse();
    assertThat(world.isThere("other")).isTrue();
    assertThat(deletions()).isEqualTo(3);
  }

  @Test
  void machinesShareTheWorkAndTakeOverWhatADeadOneLeaves() {
    IntStream.range(0, 30).forEach(i -> world.put("tmp/" + i, LifecycleWorld.PRIMARIES));
    world.now = world.now.plus(Duration.ofDays(3));
    LifecycleExpirer first = world.service(0);
    first.pass();
    assertThat(first.status().done()).isBetween(5L, 20L);
    first.pass();
    assertThat(first.status().lastDone()).isZero();
    world.cluster.down.add(2);
    first.pass();
    world.pass(1);
    assertThat(IntStream.range(0, 30)).noneMatch(i -> world.isThere("tmp/" + i));
  }

  @Test
  void oneFullReplicaThatLacksTheRulesHoldsNothingUp() {
    IntStream.range(0, 30).forEach(i -> world.put("tmp/" + i, LifecycleWorld.PRIMARIES));
    world.now = world.now.plus(Duration.ofDays(3));
    world.full.add(1);
    passOnAll();
    assertThat(IntStream.range(0, 30)).noneMatch(i -> world.isThere("tmp/" + i));
  }

  @Test
  void aRuleThatIsCorrectedDuringAPauseRemovesNothingMore() {
    IntStream.range(0, 30).forEach(i -> world.put("tmp/" + i, LifecycleWorld.PRIMARIES));
    world.now = world.now.plus(Duration.ofDays(3));
    LifecycleExpirer service = world.service(0);
    world.before(
        request -> request.method().equals("DELETE"),
        () -> {
          service.gate().close();
          world.rules(AFTER_A_DAY + "00");
          service.gate().open();
        });
    service.pass();
    assertThat(service.status().done()).isEqualTo(1);
    assertThat(service.status().errors()).isZero();
    assertThat(service.untilNext()).isZero();

    world.rules(AFTER_A_DAY);
    service.pass();
    assertThat(service.status().done()).isGreaterThan(4);
    assertThat(service.untilNext()).isEqualTo(service.interval());
  }

  @Test
  void aClockThatIsAloneCountsForNothing() {
    world.put("tmp/1", LifecycleWorld.PRIMARIES);
    world.ahead.put(1, Duration.ofDays(1000));
    passOnAll();
    assertThat(deletions()).isZero();
  }

  @Test
  void aRuleThatSaysMoreThanIsKnownRemovesNothing() {
    world.put("tmp/1", LifecycleWorld.PRIMARIES);
    world.rules(AFTER_A_DAY + "&owner=somebody");
    world.now = world.now.plus(Duration.ofDays(3));
    LifecycleExpirer service = world.service(0);
    service.pass();
    ServiceStatus status = service.status();
    assertThat(deletions()).isZero();
    assertThat(status.left()).isEqualTo(1);
    assertThat(status.lastError().orElseThrow()).contains("owner");
  }

  /// Only proxies copy an object to another container before it goes.
  @Test
  void whereAnotherContainerKeepsVersionsNothingGoes() {
    IntStream.range(0, 9).forEach(i -> world.put("tmp/" + i, LifecycleWorld.PRIMARIES));
    world.archive();
    world.now = world.now.plus(Duration.ofDays(3));
    LifecycleExpirer service = world.service(0);
    service.pass();
    assertThat(deletions()).isZero();
    assertThat(service.status().left()).isEqualTo(1);
    assertThat(service.status().lastError().orElseThrow()).contains("X-Versions-Location");
  }

  @Test
  void uploadsEndThatStayOpen() {
    world.rules("id=r&on=true&form=single&prefix=tmp/&uploads=2");
    ObjectPath old = world.upload();
    world.now = world.now.plus(Duration.ofDays(2));
    ObjectPath young = world.upload();
    passOnAll();
    assertThat(deletions()).isZero();
    world.now = world.now.plus(Duration.ofDays(1));
    passOnAll();
    assertThat(world.cluster.isLive(0, 0, old)).isFalse();
    assertThat(world.cluster.isLive(0, 0, young)).isTrue();
  }

  @Test
  void aDayIsGoneThroughOnce() {
    world.rules("id=r&on=true&form=and&tag.a=1&days=1");
    world.put("tmp/1", LifecycleWorld.PRIMARIES);
    world.now = world.now.plus(Duration.ofDays(3));
    world.pass(0);
    world.pass(0);
    assertThat(world.asked).hasSize(1);
    world.now = world.now.plus(Duration.ofDays(1));
    world.pass(0);
    assertThat(world.asked.stream().map(AgedSource.Wanted::isKnown)).containsExactly(false, true);
    world.now = world.now.plus(Duration.ofDays(3));
    world.pass(0);
    assertThat(world.asked.stream().map(AgedSource.Wanted::missed)).containsExactly(0L, 0L, 2L);
    assertThat(deletions()).isZero();
  }

  private int requestsOfAPass() {
    world.requests = 0;
    world.pass(0);
    return world.requests;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 30})
  void bucketsCostNothingUntilTheDayOrTheirRulesOrRowsChange(int buckets) {
    IntStream.range(1, buckets).forEach(i -> world.addContainer("c" + i));
    assertThat(requestsOfAPass()).isEqualTo(9 * buckets);
    world.now = world.now.plus(Duration.ofHours(1));
    assertThat(requestsOfAPass()).isZero();
    world.now = world.now.plus(Duration.ofHours(12));
    assertThat(requestsOfAPass()).isEqualTo(9 * buckets);
    world.rules(AFTER_A_DAY + "0");
    assertThat(requestsOfAPass()).isEqualTo(9);
    assertThat(requestsOfAPass()).isZero();
    world.put("tmp/1", LifecycleWorld.PRIMARIES);
    assertThat(requestsOfAPass()).isEqualTo(6 * buckets);
    assertThat(requestsOfAPass()).as("only to see who is away").isEqualTo(6);
  }

  private FakeVersions.Version write(String name, boolean isMarker, List<Integer> hear) {
    world.now = world.now.plusMillis(1);
    Timestamp at = Timestamp.of(world.now);
    return world.versions.write(name, at, isMarker, LifecycleWorld.PRIMARIES, hear);
  }

  /// The listing of one machine still has a version that a client removed, and lacks the next.
  @Test
  void aLateListingMakesNoVersionOlder() {
    world.rules("id=r&on=true&form=single&old=1");
    List<FakeVersions.Version> first = new ArrayList<>();
    List<FakeVersions.Version> second = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      first.add(write("o" + i, false, LifecycleWorld.PRIMARIES));
      second.add(write("o" + i, false, LifecycleWorld.PRIMARIES));
    }
    world.now = world.now.plus(Duration.ofDays(5));
    List<Integer> others = List.of(1, 2);
    for (FakeVersions.Version undone : second) {
      Timestamp now = Timestamp.of(world.now);
      world.versions.remove(undone, now, LifecycleWorld.PRIMARIES, others);
      write(undone.name, false, others);
    }
    passOnAll();
    assertThat(first).allMatch(world.versions::isThere);
    world.versions.catchUp();
    world.now = world.now.plus(Duration.ofDays(2));
    passOnAll();
    assertThat(first).noneMatch(world.versions::isThere);
  }

  @Test
  void aLoneMarkerStaysUntilAMirrorsWalkHasPassedIt() {
    world.rules("id=r&on=true&form=single&markers=true");
    world.mirror(Timestamp.ZERO);
    var ofClient = new Timestamp(Timestamp.of(world.now).ticks(), LockableVersion.offset(7, false));
    FakeVersions.Version marker =
        world.versions.write(
            "o", ofClient, true, LifecycleWorld.PRIMARIES, LifecycleWorld.PRIMARIES);
    world.now = world.now.plus(Duration.ofDays(5));
    passOnAll();
    assertThat(world.versions.isThere(marker)).isTrue();

    world.mirror(Timestamp.of(world.now));
    world.now = world.now.plus(Duration.ofDays(2));
    passOnAll();
    assertThat(world.versions.isThere(marker)).isFalse();
  }

  /// The listing of one machine lacks what a delete marker hides.
  @Test
  void aLateListingBringsNothingBack() {
    world.rules("id=r&on=true&form=single&markers=true");
    List<FakeVersions.Version> markers = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      write("o" + i, false, List.of(1, 2));
      markers.add(write("o" + i, true, LifecycleWorld.PRIMARIES));
    }
    world.now = world.now.plus(Duration.ofDays(2));
    passOnAll();
    assertThat(markers).allMatch(world.versions::isThere);
  }

  /// A client removes the newer version while the service removes the old one.
  @Test
  void aVersionThatIsCurrentAgainStays() {
    world.rules("id=r&on=true&form=single&old=1");
    FakeVersions.Version old = write("o", false, LifecycleWorld.PRIMARIES);
    FakeVersions.Version newer = write("o", false, LifecycleWorld.PRIMARIES);
    world.now = world.now.plus(Duration.ofDays(5));
    List<Integer> all = LifecycleWorld.PRIMARIES;
    world.before(
        request -> request.method().equals("DELETE"),
        () -> world.versions.remove(newer, Timestamp.of(world.now), all, all));
    passOnAll();
    assertThat(newer.isRemoved).isTrue();
    assertThat(world.versions.isThere(old)).isTrue();
  }

  /// After the listings were asked, a client writes without versioning, and then with it.
  @Test
  void aVersionThatReplacesTheListedOneStays() {
    world.rules("id=r&on=true&form=single&old=1");
    world.versions.writeNull("o", Timestamp.of(world.now));
    write("o", false, LifecycleWorld.PRIMARIES);
    world.now = world.now.plus(Duration.ofDays(5));
    List<FakeVersions.Version> written = new ArrayList<>();
    world.before(
        request -> request.headers().getOr(BackendHeaders.OBJECT_VERSION, "").equals("null"),
        () -> {
          written.add(world.versions.writeNull("o", Timestamp.of(world.now)));
          written.add(write("o", false, LifecycleWorld.PRIMARIES));
        });
    passOnAll();
    assertThat(written).hasSize(2).allMatch(world.versions::isThere);
  }

  @Test
  void anOwnerWhoRemovesTheRulesKeepsWhatIsLeft() {
    for (int i = 100; i < 400; i++) {
      world.put("tmp/" + i, LifecycleWorld.PRIMARIES);
    }
    world.now = world.now.plus(Duration.ofDays(3));
    world.before(request -> request.method().equals("DELETE"), () -> world.rules(""));
    passOnAll();
    assertThat(deletions()).as("the one that was on its way").isEqualTo(3);
  }

  /// The clock of a removal is a midnight, and would hide nothing that was made current after it.
  @Test
  void aVersionThatWasMadeCurrentAgainStaysUntilARemovalCanHideIt() {
    world.put("tmp/1", LifecycleWorld.PRIMARIES);
    world.now = world.now.plus(Duration.ofDays(10));
    world.cluster.makeCurrent(
        LifecycleWorld.PRIMARIES, 0, LifecycleWorld.path("tmp/1"), Timestamp.of(world.now));

    passOnAll();
    world.now = world.now.plus(Duration.ofDays(1));
    passOnAll();
    assertThat(deletions()).isZero();

    world.now = world.now.plus(Duration.ofDays(1));
    passOnAll();
    assertThat(world.isThere("tmp/1")).isFalse();
  }
}
