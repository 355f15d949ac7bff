package org.martlet.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.background.backend.EventNotes;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.work.ExpiringObjects.Expiring;
import org.martlet.common.work.Page;

/// The fake devices keep a version beside its name, and show the name's own record as current.
class ExpiredVersionsTest {
  private static final long END = 2_000;
  private static final List<Integer> PRIMARIES = List.of(0, 1, 2);
  private static final VersionId ID = new VersionId(seconds(1_000));
  private static final ObjectPath NAME = ObjectPath.object("AUTH_a", "c", "o");
  private static final ObjectPath VERSION =
      ObjectPath.object("AUTH_a", "c", FakeCluster.nameOf("o", ID.toString()));

  private final FakeCluster cluster = new FakeCluster();

  private static Timestamp seconds(long seconds) {
    return Timestamp.ofTicks(seconds * Timestamp.TICKS_PER_SECOND);
  }

  private void store(List<Integer> devices, ObjectPath path, VersionId id) {
    cluster.put(devices, 0, path, id.moment(), 0);
    devices.forEach(
        device ->
            cluster.on(device, 0, path).headers.put(BackendHeaders.OBJECT_VERSION, id.toString()));
  }

  @BeforeEach
  void storeTheVersion() {
    store(PRIMARIES, NAME, ID);
    store(PRIMARIES, VERSION, ID);
    for (int device : PRIMARIES) {
      cluster.on(device, 0, VERSION).headers.put(Attributes.HIDE_AT, Long.toString(END));
      cluster.on(device, 0, VERSION).headers.put("X-Object-Meta-Color", "red");
    }
  }

  /// On the last primary: those before it may be of an earlier release.
  private void pass() {
    ExpiringSource source =
        (before, after, limit) ->
            Page.of(
                List.of(Expiring.of(NAME, 0, END, Optional.of(ID.moment()), true)),
                Optional.empty());
    new Expirer(
            new ExpirerConfig(Duration.ofMinutes(1), Duration.ofSeconds(30), 1),
            cluster.backends(),
            EventNotes.NONE,
            List.of(cluster.local(2, source)),
            new FakeClock(END + 60))
        .pass();
  }

  private void assertKept(boolean withExpiry) {
    for (int device : PRIMARIES) {
      FakeObject version = cluster.on(device, 0, VERSION);
      assertThat(version.isLive()).isTrue();
      assertThat(version.headers).containsEntry("X-Object-Meta-Color", "red");
      assertThat(version.headers.containsKey(Attributes.HIDE_AT)).isEqualTo(withExpiry);
    }
  }

  private void assertNoMarker() {
    assertThat(cluster.log).noneMatch(line -> line.contains("DELETE"));
  }

  @Test
  void theCurrentVersionGetsAMarkerAndLosesItsExpiry() {
    pass();

    assertKept(false);
    for (int device : PRIMARIES) {
      assertThat(cluster.on(device, 0, NAME).marker).isTrue();
      assertThat(cluster.on(device, 0, NAME).data).isEqualTo(seconds(END));
    }
  }

  @Test
  void anOlderVersionOnlyLosesItsExpiry() {
    store(PRIMARIES, NAME, new VersionId(seconds(1_500)));

    pass();

    assertKept(false);
    assertNoMarker();
  }

  @Test
  void nothingChangesWhileOneReplicaKnowsANewerVersion() {
    store(List.of(0), NAME, new VersionId(seconds(1_500)));

    pass();

    assertKept(true);
    assertNoMarker();
  }

  @Test
  void nothingChangesWithoutAMajority() {
    cluster.down.addAll(List.of(0, 1));

    pass();

    assertKept(true);
    assertNoMarker();
  }

  @Test
  void anExtensionThatOneReplicaKnowsCounts() {
    cluster.post(List.of(0), 0, VERSION, seconds(1_500), 0);

    pass();

    assertNoMarker();
  }
}
