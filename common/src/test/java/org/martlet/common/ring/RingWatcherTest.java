package org.martlet.common.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Json;
import org.martlet.common.model.DeviceId;

class RingWatcherTest {
  @TempDir Path directory;
  private Path file;
  private final Ring first = RingsForTests.random(1, 4, 2, 4);
  private final Ring second = RingsForTests.random(2, 4, 2, 4);

  @BeforeEach
  void writeFirst() throws IOException {
    file = directory.resolve("object.ring.gz");
    RingFile.write(file, first);
  }

  @Test
  void anUnchangedFileIsNotReadAgain() throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    Ring held = watcher.holder().current();

    assertThat(watcher.check()).isFalse();
    assertThat(watcher.holder().current()).isSameAs(held);
    assertThat(watcher.holder().previous()).isEmpty();
  }

  @Test
  void aChangedFileTakesOverAndTheOldRingIsKeptUntilSettled() throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    String md5 = watcher.loaded().md5();
    RingFile.write(file, second);

    assertThat(watcher.check()).isTrue();
    assertThat(watcher.holder().current().placesAs(second)).isTrue();
    assertThat(watcher.loaded().md5()).isNotEqualTo(md5);
    List<Ring> old = watcher.holder().previous();
    assertThat(old).singleElement().matches(first::placesAs);

    watcher.holder().settled(old);
    assertThat(watcher.holder().previous()).isEmpty();
  }

  @Test
  void theOldRingIsKeptThroughARestartUntilSettled() throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    RingFile.write(file, second);
    watcher.check();

    RingWatcher restarted = RingWatcher.open(file);
    List<Ring> old = restarted.holder().previous();
    assertThat(old).singleElement().matches(first::placesAs);
    assertThat(restarted.holder().current().placesAs(second)).isTrue();

    restarted.holder().settled(old);
    restarted.check();
    assertThat(RingWatcher.open(file).holder().previous()).isEmpty();
    assertThat(previousFile()).doesNotExist();
  }

  @Test
  void thatARingHasRestedOutlastsARestartButNoOtherPlacement() throws IOException {
    Departure left = new Departure("10.0.0.9", 6200, List.of("d 1"), Instant.EPOCH, 0.5);
    RingFile.write(file, first.with(List.of(left)));
    RingWatcher watcher = RingWatcher.open(file);
    assertThat(watcher.holder().hasRested()).isFalse();
    assertThat(watcher.holder().awaited()).containsExactly(left);
    watcher.holder().rested(watcher.holder().current(), true);
    watcher.check();
    assertThat(RingWatcher.open(file).holder().hasRested()).isTrue();

    for (Ring next : List.of(second, first)) {
      RingFile.write(file, next.with(List.of(left)));
      watcher.check();
      RingHolder restarted = RingWatcher.open(file).holder();
      assertThat(restarted.hasRested()).isFalse();
      assertThat(restarted.awaited()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void devicesThatARingDropsWithoutAWordAreAwaitedThroughRestarts(boolean isRunning)
      throws IOException {
    RingFile.write(file, onServers(1, 1, 2, 3));
    RingWatcher watcher = served();
    RingFile.write(file, onServers(2, 4, 5, 6));
    if (isRunning) {
      watcher.check();
      assertThat(watcher.holder().awaited()).hasSize(3);
      watcher.holder().settled(watcher.holder().previous());
      watcher.check();
    }

    served();
    RingWatcher restarted = served();
    assertThat(restarted.holder().awaited()).extracting(Departure::port).containsExactly(1, 2, 3);

    restarted.holder().rested(restarted.holder().current(), true);
    restarted.check();
    assertThat(served().holder().awaited()).isEmpty();
  }

  @Test
  void aDepartureThatTheRingNamesCountsOnce() throws IOException {
    Ring before = onServers(1, 1, 2, 3);
    Ring after = onServers(2, 1, 2, 4);
    RingFile.write(file, before);
    RingWatcher watcher = served();
    RingFile.write(file, after.with(Departure.between(before, after, Instant.now())));
    watcher.check();

    assertThat(watcher.holder().awaited()).extracting(Departure::port).containsExactly(3);
  }

  private RingWatcher served() throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    watcher.noticeDepartures(InstantSource.system());
    return watcher;
  }

  @Test
  void aServerThatOnlyGetsAnotherAddressIsNoFormerOne() {
    RingHolder holder = new RingHolder(onServers(1, 6200));
    RingDevice moved = RingDevice.of(new DeviceId(6200), 1, 1, "127.0.0.2", 6200, "d", 1);
    holder.replace(Ring.of(1, List.of(moved), new int[][] {{6200, 6200}}, 2));
    assertThat(holder.formerServers()).isEmpty();

    holder.replace(onServers(3, 6210));
    assertThat(holder.formerServers()).containsExactly(moved);
  }

  private static Ring onServers(long version, int... ports) {
    return Ring.of(
        1,
        IntStream.of(ports)
            .mapToObj(id -> RingDevice.of(new DeviceId(id), 1, id, "127.0.0.1", id, "d", 1))
            .toList(),
        IntStream.of(ports).mapToObj(id -> new int[] {id, id}).toArray(int[][]::new),
        version);
  }

  @Test
  void anyDepartureInARingFileIsReadOrRefused() {
    List<String> values = List.of("null", "-1", "1", "0.5", "1e400", "\"x\"", "[]", "[[]]", "{}");
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      Object[] some = random.ints(5, 0, values.size()).mapToObj(values::get).toArray();
      String json =
          "{\"departed\":[{\"ip\":%s,\"port\":%s,\"devices\":%s,\"at\":%s,\"share\":%s}]}"
              .formatted(some);
      assertThat(catchThrowable(() -> Departure.parse(Json.MAPPER.readTree(json))))
          .as(json)
          .matches(fault -> fault == null || fault instanceof IllegalArgumentException);
    }
  }

  /// The process dies between the rename and its next look at the file.
  @Test
  void theOldRingIsKeptBeforeTheNewFileTakesItsPlace() throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    watcher.keepBefore(second);
    RingFile.write(file, second);

    assertThat(RingWatcher.open(file).holder().previous()).singleElement().matches(first::placesAs);
  }

  private Path previousFile() {
    return directory.resolve("object.ring.gz.previous");
  }

  /// However the next ring comes in: pushed, fetched, or copied by hand.
  @Test
  void aRingThatIsStillNeededOutlivesTheNextChangesAndARestart() throws IOException {
    Ring third = RingsForTests.random(3, 4, 2, 4);
    Ring fourth = RingsForTests.random(4, 4, 2, 4);
    RingWatcher watcher = RingWatcher.open(file);
    RingFile.write(file, second);
    watcher.check();
    watcher.keepBefore(third);
    RingFile.write(file, third);
    assertPrevious(RingWatcher.open(file), second, first);
    watcher.check();
    RingFile.write(file, fourth);
    watcher.check();
    assertPrevious(watcher, third, second, first);
    assertPrevious(RingWatcher.open(file), third, second, first);

    watcher.holder().settled(watcher.holder().previous());
    watcher.check();
    assertPrevious(RingWatcher.open(file));
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).containsExactly(file);
    }
  }

  private static void assertPrevious(RingWatcher watcher, Ring... rings) {
    List<Ring> previous = watcher.holder().previous();
    assertThat(previous).hasSize(rings.length);
    for (int i = 0; i < rings.length; i++) {
      assertThat(previous.get(i).placesAs(rings[i])).as("ring %d", i).isTrue();
    }
  }

  @Test
  void twoProcessesKeepTheSameRingsBesideOneFile() throws IOException {
    RingWatcher proxy = RingWatcher.open(file);
    RingWatcher storage = RingWatcher.open(file);
    RingFile.write(file, second);
    proxy.check();
    storage.check();
    storage.holder().arrived(storage.holder().previous());
    RingFile.write(file, RingsForTests.random(3, 4, 2, 4));
    storage.check();
    proxy.check();

    assertPrevious(RingWatcher.open(file), second, first);
  }

  @Test
  void goingBackToAPlacementNeedsNoRingTwice() {
    RingHolder holder = new RingHolder(first);
    holder.replace(second);
    holder.replace(RingsForTests.random(1, 4, 2, 4));

    assertThat(holder.previous()).containsExactly(second);
  }

  @Test
  void theOldestRingIsGivenUpAfterManyChanges() {
    RingHolder holder = new RingHolder(first);
    for (int seed = 2; seed < 9; seed++) {
      holder.replace(RingsForTests.random(seed, 4, 2, 4));
    }
    assertThat(holder.previous()).hasSize(RingHolder.MAX_PREVIOUS).doesNotContain(first);
  }

  @Test
  void aRestartedServerRecallsOnlyItsOwnArrivalAndKeepsThePreviousRing() throws IOException {
    RingWatcher watcher = restarted("node:6200");
    RingFile.write(file, second);
    watcher.check();
    watcher.holder().arrived(watcher.holder().previous());
    watcher.keepProgress();

    assertPrevious(restarted("node:6200"), first);
    assertThat(restarted("node:6200").holder().moving()).isEmpty();
    assertThat(restarted("node:6201").holder().moving()).isNotEmpty();
  }

  @Test
  void ringsThatAnEarlierReleaseHasForgottenStayForgotten() throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    RingFile.write(file, second);
    watcher.check();
    new SettledMark(file, "node:6200", first, watcher.loaded()).set();

    assertPrevious(restarted("node:6200"));
    assertPrevious(restarted("node:6201"), first);

    RingFile.write(file, RingsForTests.random(3, 4, 2, 4));
    watcher.check();
    assertPrevious(restarted("node:6200"), second, first);
  }

  @Test
  void aRestartMakesNoNewcomersAgainOnceTheProcessHasSaidThatItHasNone() throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    RingFile.write(file, second);
    watcher.check();
    RingHolder holder = watcher.holder();
    assertThat(holder.moving()).hasSize(1);

    holder.arrived(holder.previous());
    assertThat(holder.moving()).isEmpty();
    assertThat(holder.mayHaveNewcomers()).as("before it is stored").isTrue();
    watcher.keepProgress();
    assertThat(holder.mayHaveNewcomers()).isFalse();

    RingHolder restarted = RingWatcher.open(file).holder();
    assertThat(restarted.moving()).isEmpty();
    assertThat(restarted.previous()).as("the proxy needs it for other servers").hasSize(1);

    RingFile.write(file, RingsForTests.random(3, 4, 2, 4));
    watcher.check();
    watcher.keepProgress();
    assertThat(holder.mayHaveNewcomers()).as("in the next move").isTrue();
    assertThat(RingWatcher.open(file).holder().moving()).isNotEmpty();
  }

  private RingWatcher restarted(String server) throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    watcher.recallSettled(server);
    return watcher;
  }

  @Test
  void aPreviousRingThatCannotBeReadIsNotForgotten() throws IOException {
    Files.writeString(previousFile(), "half a ring");
    assertThatThrownBy(() -> RingWatcher.open(file))
        .hasMessageContainingAll(previousFile().toString(), "Copy it from");

    Files.delete(previousFile());
    Files.createSymbolicLink(previousFile(), previousFile());
    assertThatThrownBy(() -> RingWatcher.open(file)).hasMessageContaining("cannot be read");

    Files.delete(previousFile());
    RingFile.write(previousFile(), second);
    assertThat(RingWatcher.open(file).holder().previous())
        .singleElement()
        .matches(second::placesAs);
  }

  @Test
  void theDevicesThatHaveLeftAreNotForgottenWithADamagedFile() throws IOException {
    served();
    Files.writeString(directory.resolve("object.ring.gz.seen"), "half a ring");

    assertThatThrownBy(this::served).hasMessageContainingAll("object.ring.gz.seen", "Copy it from");
  }

  @Test
  void anOlderFilePutBackTakesOverToo() throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    RingFile.write(file, second);
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000));

    assertThat(watcher.check()).isTrue();
    assertThat(watcher.holder().current().placesAs(second)).isTrue();
  }

  @Test
  void aBrokenOrMissingFileLeavesTheRingUntilAGoodOneComes() throws IOException {
    RingWatcher watcher = RingWatcher.open(file);
    Files.writeString(file, "half a ring");
    assertThat(watcher.check()).isFalse();
    Files.delete(file);
    assertThat(watcher.check()).isFalse();
    assertThat(watcher.holder().current().placesAs(first)).isTrue();

    RingFile.write(file, second);
    assertThat(watcher.check()).isTrue();
    assertThat(watcher.holder().current().placesAs(second)).isTrue();
  }

  @Test
  void aRingThatPlacesAlikeDoesNotDisplaceThePrevious() {
    RingHolder holder = new RingHolder(first);
    holder.replace(second);
    Ring again = RingsForTests.random(2, 4, 2, 4);
    holder.replace(again);

    assertThat(holder.current()).isSameAs(again);
    assertThat(holder.previous()).containsExactly(first);
    holder.settled(List.of(second));
    assertThat(holder.previous()).containsExactly(first);
  }

  @Test
  void aRingWithMorePartitionsDoesNotDisplaceThePrevious() {
    RingHolder holder = new RingHolder(first);
    holder.replace(second);
    Ring cut = RingsForTests.cut(second, 1);
    holder.replace(cut);

    assertThat(holder.current()).isSameAs(cut);
    assertThat(holder.previous()).as("where data may still be").containsExactly(first);
  }

  @Test
  void theRingWithFewerPartitionsIsThePreviousWhereAllHasSettled() {
    RingHolder holder = new RingHolder(first);
    holder.replace(RingsForTests.cut(first, 1));

    assertThat(holder.previous()).as("others stood in for primaries").containsExactly(first);
  }

  @Test
  void theSchedulerChecksUntilItIsCancelled() throws Exception {
    RingWatcher watcher = RingWatcher.open(file);
    ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1);
    try {
      long before = System.nanoTime();
      ScheduledFuture<?> checks = watcher.watch(scheduler);
      long left = checks.getDelay(TimeUnit.NANOSECONDS);
      long interval = TimeUnit.SECONDS.toNanos(15);
      assertThat(left).isBetween(interval - (System.nanoTime() - before), interval);
      Runnable check = scheduler.getQueue().peek();
      RingFile.write(file, second);
      check.run();
      assertThat(watcher.holder().current().placesAs(second)).isTrue();
      assertThat(checks.isDone()).isFalse();
      checks.cancel(false);
      assertThat(checks.isCancelled()).isTrue();
    } finally {
      scheduler.shutdownNow();
    }
  }

  @Test
  void aServerCannotStartWithoutARing() {
    assertThatThrownBy(() -> RingWatcher.open(directory.resolve("none.ring.gz")))
        .isInstanceOf(RingFileException.class)
        .hasMessageContaining("none.ring.gz");
  }
}
