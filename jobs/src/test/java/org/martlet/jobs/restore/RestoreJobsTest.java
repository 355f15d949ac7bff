package org.martlet.jobs.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.json.Golden;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.RowClocks.Kind;
import org.martlet.jobs.restore.RestoreStep.Outcome;
import org.martlet.storageservice.EarlierChoices;
import org.martlet.storageservice.container.Failure;

class RestoreJobsTest {

  private final RestoreWorld world = new RestoreWorld();
  private final MemoryBucket bucket = world.bucket;

  private RestoreTally restore(Instant to) throws Exception {
    return world.finish(world.user().start(to, "")).progress().tally();
  }

  @Test
  void writesAfterTheStartWin() throws Exception {
    world.put("early");
    world.put("racing");
    Instant good = world.mark();
    world.put("racing");
    Restore begun = world.user().start(good, "");
    Map<String, String> written =
        new HashMap<>(Map.of("early", world.put("early"), "new", world.put("new")));
    Timestamp upload = world.tick();
    written.put("racing", upload.internal());
    bucket.afterChange = () -> bucket.add("racing", Kind.OBJECT, upload);

    assertThat(world.finish(begun).progress().tally().changed()).isEqualTo(2);
    assertThat(bucket.shown()).isEqualTo(written);
  }

  @Test
  void aWriteThatHasFailedIsRepeatedThoughItIsListed() throws Exception {
    Instant empty = world.mark();
    world.put("a");
    AtomicInteger attempts = new AtomicInteger();
    bucket.afterChange =
        () -> {
          if (attempts.incrementAndGet() == 1) {
            throw Failure.unavailable("a fault of the test");
          }
        };

    assertThat(restore(empty).hidden()).isOne();
    assertThat(attempts).hasValue(2);
    assertThat(bucket.names.get("a")).as("the version and one marker").hasSize(2);
  }

  @Test
  void aProxyWhoseClockIsBehindRestoresAgain() throws Exception {
    world.put("a");
    Instant first = world.mark();
    String second = world.put("a");
    Instant later = world.mark();
    world.clock.advance(Duration.ofMinutes(1));
    restore(first);
    world.clock.set(later.plusSeconds(1));

    restore(later);
    assertThat(bucket.shown()).containsEntry("a", second);
  }

  @Test
  void whatRulesHaveDatedBackWasStillThere() throws Exception {
    String hidden = world.put("hidden");
    world.put("removed");
    Timestamp removed = Timestamp.parse(world.put("removed"));
    world.clock.advance(Duration.ofDays(9));
    String young = world.put("young");
    Instant good = world.mark();
    long today = Days.of(good);
    bucket.add("hidden", Kind.MARKER, Days.removal(Timestamp.parse(hidden), today));
    bucket.add("young", Kind.MARKER, Days.removal(Timestamp.parse(young), today));
    bucket.add("removed", Kind.TOMBSTONE, removed, Days.removal(removed, today), Timestamp.ZERO);

    assertThat(world.user().plan(good, "", "").steps())
        .extracting(RestoreStep::outcome)
        .containsExactly(Outcome.UNDELETED, Outcome.GONE, Outcome.UNDELETED);
    world.clock.advance(Duration.ofDays(2));
    assertThat(world.user().plan(world.mark(), "", "").steps()).isEmpty();
  }

  @Test
  void aNullThatMayHaveReplacedAnotherStays() throws Exception {
    world.putNull("a");
    Instant good = world.mark();
    world.putNull("a");

    assertThat(restore(good).gone()).isOne();
    assertThat(bucket.shown()).containsKey("a");
  }

  @Test
  void aRestoreWaitsForRoomAndIsCancelledAndUndone() throws Exception {
    Instant empty = world.mark();
    List.of("a", "b", "c", "d", "e").forEach(world::put);
    Map<String, String> before = bucket.shown();
    bucket.afterChange =
        () -> {
          throw Failure.full();
        };
    world.user().start(empty, "");
    world.turn();

    assertThat(world.jobs.list().getFirst().status().note()).contains("full");
    assertThatThrownBy(() -> world.user().undo(1)).hasMessageContaining("has not ended");
    assertThatThrownBy(() -> world.user().resumeLifecycle()).hasMessageContaining("has not ended");
    assertThat(world.finish(world.user().cancel(1)).state()).isEqualTo(Restore.State.CANCELLED);
    assertThat(bucket.shown()).containsOnlyKeys("d", "e");
    bucket.afterChange = () -> {};
    world.finish(world.user().undo(1));
    assertThat(bucket.shown()).isEqualTo(before);
  }

  @Test
  void aPausedRestoreLeavesTheNextBucketOfItsNameAlone() throws Exception {
    Instant empty = world.mark();
    world.put("a");
    world.user().start(empty, "");
    ListedJob job = world.jobs.find("restore/AUTH_test/photos").orElseThrow();
    job.pause();
    world.turn();
    bucket.settings.set(BackendHeaders.DELETE_TIMESTAMP, world.tick().internal());
    job.resume();
    world.turn();

    assertThat(bucket.shown()).containsKey("a");
    assertThat(world.jobs.list().getFirst().status().state()).isEqualTo(JobStatus.State.DONE);
    assertThat(world.user().overview("").restores()).isEmpty();
  }

  @Test
  void aFinishedRestoreStaysInTheListOfJobsForADay() throws Exception {
    Instant empty = world.mark();
    world.put("a");
    restore(empty);
    restore(world.mark());

    world.clock.advance(Duration.ofHours(23));
    assertThat(world.jobs.list()).hasSize(1);
    JobStatus listed = world.jobs.list().getFirst().status();
    assertThat(listed.name()).isEqualTo("restore/AUTH_test/photos");
    assertThat(listed.state()).isEqualTo(JobStatus.State.DONE);
    assertThat(listed.controls().pause().possible()).isFalse();

    world.clock.advance(Duration.ofHours(1));
    assertThat(world.jobs.list()).isEmpty();
  }

  @Test
  void theLastRestoresAreKeptForAMonth() throws Exception {
    for (int i = 0; i < 21; i++) {
      restore(world.mark());
    }
    assertThatThrownBy(() -> world.user().undo(1)).hasMessageContaining("no restore 1");
    assertThat(world.finish(world.user().undo(2)).state()).isEqualTo(Restore.State.DONE);
    assertThat(world.user().overview("").restores()).hasSize(20);
    world.clock.advance(Restore.KEPT);
    assertThat(world.user().overview("").restores()).isEmpty();
  }

  @Test
  void storedRecordsKeepTheirBytes() {
    Golden.roundTrip("restore-job", RestoreJob.class);
    Golden.roundTrip("restore-page", RestorePage.class);
    Golden.roundTrip("restore-choices", EarlierChoices.Stored.class);
  }
}
