package org.martlet.background.segments;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.background.FakeClock;
import org.martlet.background.FakeCluster;
import org.martlet.background.FakeListings;
import org.martlet.background.Pauses;
import org.martlet.background.backend.ContainerSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.work.Page;

class SegmentRemoverTest {
  private static final PartScans NO_PARTS =
      new PartScans() {
        @Override
        public boolean hasOlderData(ObjectPath parts) {
          throw new AssertionError(parts + " has segments");
        }

        @Override
        public boolean isHeld(String upload) {
          throw new AssertionError(upload + " is no upload");
        }
      };
  private static final String ACCOUNT = "AUTH_test";
  private static final List<Integer> PRIMARIES = List.of(0, 1, 2);
  private static final long WRITTEN = 1_000_000;
  private static final Duration HALF_A_DAY = Duration.ofHours(12);
  private static final ObjectPath PARTS = ObjectPath.container(ACCOUNT, "parts");

  private final FakeCluster cluster = new FakeCluster();
  private final FakeListings listings = new FakeListings(cluster);
  private final FakeClock clock = new FakeClock(WRITTEN + 10 * Duration.ofDays(1).toSeconds());

  @BeforeEach
  void fill() {
    listings.existing.addAll(PRIMARIES);
    listings.containers.put(ACCOUNT, new TreeSet<>(List.of("films", "parts")));
    want("True");
    List.of("a", "b", "c").forEach(name -> put(segment(name), WRITTEN));
    link("a");
  }

  private void want(String value) {
    listings.attributes.put(
        "parts", Headers.of("X-Container-Sysmeta-Remove-Unreferenced-Segments", value));
  }

  private static ObjectPath segment(String name) {
    return ObjectPath.object(ACCOUNT, "parts", name);
  }

  private void put(ObjectPath path, long at) {
    cluster.put(PRIMARIES, 0, path, Timestamp.ofTicks(at * Timestamp.TICKS_PER_SECOND), 0);
  }

  /// Lets an object refer to one segment only.
  private void link(String to) {
    ObjectPath film = ObjectPath.object(ACCOUNT, "films", "film");
    put(film, clock.instant().getEpochSecond());
    for (int device : PRIMARIES) {
      cluster.on(device, 0, film).headers.put("X-Object-Manifest", "parts/" + to);
    }
  }

  private SegmentRemover on(int device) {
    return on(device, (from, limit) -> Page.of(List.of(PARTS), Optional.empty()));
  }

  private SegmentRemover on(int device, ContainerSource source) {
    return new SegmentRemover(
        SegmentRemoverConfig.DEFAULT,
        cluster.backends(listings),
        NO_PARTS,
        List.of(cluster.local(device, source)),
        clock);
  }

  private void passes(SegmentRemover remover, int count) {
    for (int i = 0; i < count; i++) {
      remover.pass();
      assertThat(remover.status().errors()).isZero();
      clock.advance(HALF_A_DAY);
    }
  }

  private List<String> there() {
    return List.of("a", "b", "c").stream()
        .filter(name -> cluster.isLive(0, 0, segment(name)))
        .toList();
  }

  @Test
  void removesWhatADayAgoAlreadyNobodyReferredTo() {
    SegmentRemover remover = on(0);
    passes(remover, 2);
    assertThat(there()).containsExactly("a", "b", "c");
    passes(remover, 1);
    assertThat(there()).containsExactly("a");
    assertThat(remover.status().done()).isEqualTo(2);
  }

  @Test
  void aScanThatIsPausedRemovesNothing() {
    SegmentRemover remover = on(0);
    passes(remover, 2);
    cluster.before = (device, request) -> Pauses.during(remover, () -> {});
    passes(remover, 1);
    assertThat(there()).containsExactly("a", "b", "c");
    cluster.before = (device, request) -> {};
    passes(remover, 1);
    assertThat(there()).containsExactly("a");
  }

  @Test
  void aPassMayTakeLongerThanManyIntervals() {
    ContainerSource slow =
        (from, limit) -> {
          if (from.isEmpty()) {
            return Page.of(List.of(PARTS), Optional.of("parts"));
          }
          clock.advance(Duration.ofDays(10));
          return Page.of(List.of(), Optional.empty());
        };
    passes(on(0, slow), 2);
    assertThat(there()).containsExactly("a");
  }

  @Test
  void whatWasReferredToInBetweenBeginsItsDayAnew() {
    SegmentRemover remover = on(0);
    passes(remover, 1);
    link("b");
    passes(remover, 1);
    link("a");
    passes(remover, 1);
    assertThat(there()).containsExactly("a", "b");
    passes(remover, 2);
    assertThat(there()).containsExactly("a");
  }

  @Test
  void aContainerWithoutTheOptionIsLeftAloneAndSoIsOneThatKeepsVersions() {
    SegmentRemover remover = on(0);
    passes(remover, 2);
    want("False");
    passes(remover, 1);
    want("True");
    passes(remover, 1);
    assertThat(there()).containsExactly("a", "b", "c");
    listings.attributes.get("parts").set("X-Container-Sysmeta-Versions-Location", "old");
    passes(remover, 4);
    assertThat(there()).containsExactly("a", "b", "c");
    assertThat(remover.status().left()).isEqualTo(1);
  }

  @Test
  void onlyTheFirstPrimaryActsAndOnlyWhenAllAnswer() {
    passes(on(1), 4);
    assertThat(there()).containsExactly("a", "b", "c");
    SegmentRemover remover = on(0);
    passes(remover, 2);
    cluster.down.add(2);
    remover.pass();
    assertThat(remover.status().errors()).isEqualTo(1);
    assertThat(there()).containsExactly("a", "b", "c");
    cluster.down.clear();
    remover.pass();
    assertThat(there()).containsExactly("a");
  }

  /// Makes containers beside the first with the same segments, of which one each is referred to.
  private List<ObjectPath> more(int count) {
    List<ObjectPath> containers = new ArrayList<>(List.of(PARTS));
    for (int i = 0; i < count; i++) {
      String name = "parts" + i;
      listings.containers.get(ACCOUNT).add(name);
      listings.attributes.put(name, listings.attributes.get("parts").copy());
      for (String segment : List.of("a", "b")) {
        put(ObjectPath.object(ACCOUNT, name, segment), WRITTEN);
      }
      ObjectPath film = ObjectPath.object(ACCOUNT, "films", "film" + i);
      put(film, WRITTEN);
      for (int device : PRIMARIES) {
        cluster.on(device, 0, film).headers.put("X-Object-Manifest", name + "/b");
      }
      containers.add(ObjectPath.container(ACCOUNT, name));
    }
    return containers;
  }

  private static ContainerSource source(List<ObjectPath> containers) {
    return (from, limit) -> Page.of(containers, Optional.empty());
  }

  private List<String> asked(String what) {
    return cluster.log.stream().filter(line -> line.contains(what)).toList();
  }

  @Test
  void aPassReadsAnAccountOnceForAllItsContainers() {
    SegmentRemover remover = on(0, source(more(8)));
    cluster.log.clear();
    passes(remover, 1);
    assertThat(asked(" HEAD 0/" + ACCOUNT)).hasSize(3 + 1 + 8 * 3).doesNotHaveDuplicates();
    int manifestsThenOthers = 2;
    assertThat(asked("/" + ACCOUNT + "?format=json").stream().filter(l -> !l.contains("&marker")))
        .hasSize(manifestsThenOthers * PRIMARIES.size());
    passes(remover, 1);
    cluster.log.clear();
    passes(remover, 1);
    assertThat(asked("/" + ACCOUNT + "?format=json").stream().filter(l -> !l.contains("&marker")))
        .as("and once more before what was found is removed")
        .hasSize((manifestsThenOthers + 1) * PRIMARIES.size());
    assertThat(there()).containsExactly("a");
    for (int i = 0; i < 8; i++) {
      assertThat(cluster.isLive(0, 0, ObjectPath.object(ACCOUNT, "parts" + i, "a"))).isFalse();
      assertThat(cluster.isLive(0, 0, ObjectPath.object(ACCOUNT, "parts" + i, "b"))).isTrue();
    }
  }

  @Test
  void whatIsTooMuchForOneReadingIsReadInTurns() {
    listings.attributes.get("parts").set("X-Container-Object-Count", "4000000");
    SegmentRemover remover = on(0, source(more(3)));
    cluster.log.clear();
    passes(remover, 1);
    assertThat(asked(" HEAD 0/" + ACCOUNT + "/films/film0")).hasSize(2);
    passes(remover, 2);
    assertThat(remover.status().done()).isEqualTo(2 + 3);
    assertThat(there()).containsExactly("a");
  }

  @Test
  void anOwnerWhoChangesTheirMindDuringAPassKeepsWhatThereIs() {
    SegmentRemover remover = on(0, source(more(1)));
    passes(remover, 2);
    cluster.before =
        (device, request) -> {
          if (request.rawPath().endsWith("/films/film")) {
            want("False");
          }
        };
    passes(remover, 1);
    assertThat(there()).containsExactly("a", "b", "c");
    assertThat(remover.status().done()).isEqualTo(1);
  }
}
