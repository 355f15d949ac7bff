package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.kv.CountingKeyValues;
import org.martlet.common.kv.KeyValueOpener;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.Tombstones;

/// How a device finds the tombstones that are past their time, and what it reads for that.
class TombstonesTest {
  private static final long HOUR = 3600 * Timestamp.TICKS_PER_SECOND;

  private Machine machine = Machine.fresh();
  private final AtomicLong read = new AtomicLong();

  private LogDeviceStore open() throws IOException {
    machine.initialise();
    machine.millis.incrementAndGet();
    KeyValueOpener counting = CountingKeyValues.of(machine.databases, read);
    return LogDeviceStore.open(Machine.config(), machine.environment(Machine.CLUSTER, counting));
  }

  /// The even samples are those of policy 0.
  private static void submit(DeviceStore store, int from, int to, IntFunction<Mutation> change) {
    for (List<Integer> some : Lists.partition(IntStream.range(from, to).boxed().toList(), 500)) {
      some.stream()
          .map(n -> store.submit(change.apply(2 * n)))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private static Tombstones.Wanted before(DeviceStore store, long ticks) {
    return new Tombstones.Wanted(0, Timestamp.ZERO, Samples.at(ticks), store.tombstones().mark());
  }

  private static List<ObjectKey> lapsed(DeviceStore store, Tombstones.Wanted wanted)
      throws StoreFault {
    List<ObjectKey> found = new ArrayList<>();
    for (Optional<String> from = Optional.of(""); from.isPresent(); ) {
      Tombstones.Page page = store.tombstones().lapsed(wanted, from.get(), 7, () -> true);
      page.tombstones().forEach(one -> found.add(one.key()));
      from = page.next();
    }
    return found;
  }

  private static List<ObjectKey> lapsed(DeviceStore store, long ticks) throws StoreFault {
    return lapsed(store, before(store, ticks));
  }

  private static List<ObjectKey> keys(int from, int to) {
    return IntStream.range(from, to).mapToObj(n -> Samples.key(2 * n)).toList();
  }

  @Test
  void theHoursBeforeASpanAreNotRead() throws IOException {
    try (LogDeviceStore store = open()) {
      assertThat(lapsed(store, 1)).isEmpty();
      submit(store, 0, 100, n -> Samples.delete(n, HOUR));
      submit(store, 100, 101, n -> Samples.delete(n, 5 * HOUR + 1));
      submit(store, 101, 102, n -> Samples.delete(n, 5 * HOUR + 2));
      var span =
          new Tombstones.Wanted(
              0, Samples.at(5 * HOUR + 2), Samples.at(6 * HOUR), store.tombstones().mark());
      read.set(0);
      assertThat(lapsed(store, span)).isEqualTo(keys(101, 102));
      assertThat(read.get()).isEqualTo(2);
    }
  }

  @Test
  void aFenceIsKnownThroughRestartsUntilItIsPurged() throws IOException {
    ObjectKey fence = Samples.key(0).fence();
    try (LogDeviceStore store = open()) {
      assertThat(store.mayHaveFence(fence)).isFalse();
      submit(
          store,
          1,
          3,
          n ->
              Mutation.Delete.of(
                  fence, Samples.path(0), Samples.at(n), Precondition.NONE, DueTargets.NONE));
    }
    try (LogDeviceStore store = open()) {
      assertThat(store.mayHaveFence(fence)).isTrue();
      assertThat(lapsed(store, HOUR)).containsExactly(fence);
      long sequence = store.lookup(fence).orElseThrow().sequence();
      store.submit(new Mutation.Forget(fence, Mutation.Forget.Reason.PURGED, sequence)).join();
      assertThat(store.mayHaveFence(fence)).isFalse();
    }
    try (LogDeviceStore store = open()) {
      assertThat(store.mayHaveFence(fence)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFenceCostsReadsNothingWhileTheDeviceHasItsWrite(boolean isVersion) throws IOException {
    ObjectKey own = Samples.key(0);
    ObjectKey write = isVersion ? own.with(Facet.VERSION, Samples.at(2)) : own;
    try (LogDeviceStore store = open()) {
      for (ObjectKey key : List.of(own.fence(), write)) {
        Mutation tombstone =
            Mutation.Delete.of(
                key, Samples.path(0), Samples.at(2), Precondition.NONE, DueTargets.NONE);
        store.submit(tombstone).join();
        assertThat(store.mayHaveFence(own)).isEqualTo(key.isFence());
      }
    }
    try (LogDeviceStore store = open()) {
      assertThat(store.mayHaveFence(own)).isFalse();
      for (ObjectKey key : List.of(write, own.fence())) {
        long sequence = store.lookup(key).orElseThrow().sequence();
        store.submit(new Mutation.Forget(key, Mutation.Forget.Reason.PURGED, sequence)).join();
        assertThat(store.mayHaveFence(own)).isNotEqualTo(key.isFence());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1000})
  void oneTombstoneCostsOneReadAmongAnyNumberOfObjectsAlsoAfterARestart(int objects)
      throws IOException {
    try (LogDeviceStore store = open()) {
      assertThat(lapsed(store, 1)).isEmpty();
      submit(store, 0, objects, n -> Samples.put(n, 1, new byte[1]));
      submit(store, 0, 1, n -> Samples.delete(n, 5 * HOUR));
    }
    try (LogDeviceStore store = open()) {
      read.set(0);
      assertThat(lapsed(store, HOUR)).isEmpty();
      assertThat(read.get()).isZero();
      assertThat(lapsed(store, 6 * HOUR)).isEqualTo(keys(0, 1));
      assertThat(read.get()).isEqualTo(1);
    }
  }

  @Test
  void onlyTombstonesAreListedThatAreOldAndHaveNotChangedSinceTheMark() throws IOException {
    Tombstones.Wanted wanted;
    try (LogDeviceStore store = open()) {
      assertThat(lapsed(store, 1)).isEmpty();
      submit(store, 0, 40, n -> Samples.delete(n, 1 + n * HOUR / 8));
      submit(store, 40, 45, n -> Samples.marker(n, 1));
      wanted = before(store, 1 + 30 * HOUR / 4);
      submit(store, 0, 5, n -> Samples.put(n, 2 * HOUR, new byte[1]));
      submit(store, 5, 10, n -> Samples.delete(n, 3 * HOUR));
      submit(store, 50, 55, n -> Samples.delete(n, 1));
      assertThat(lapsed(store, wanted)).containsExactlyInAnyOrderElementsOf(keys(10, 30));
      Checks.auditRaisesNoAlarm(store);
    }
    try (LogDeviceStore store = open()) {
      assertThat(lapsed(store, wanted)).as("it may be another disk").isEmpty();
    }
  }

  @Test
  void earlierTombstonesAreAddedWhileTheyChangeAndThePowerFails() throws IOException {
    LogDeviceStore first = open();
    submit(first, 0, 2500, n -> Samples.delete(n, 1 + n));
    for (int piece = 0; piece < 2; piece++) {
      assertThat(first.tombstones().lapsed(before(first, HOUR), "", 7, () -> true).next())
          .isPresent();
    }
    submit(first, 0, 100, n -> Samples.put(n, HOUR, new byte[1]));
    first.checkpoint();
    submit(first, 100, 200, n -> Samples.delete(n, 2 * HOUR));
    submit(first, 2500, 2600, n -> Samples.delete(n, 1));
    machine = machine.crash(CrashChoice.random(new Random(1)));
    Machine.abandon(first);
    try (LogDeviceStore store = open()) {
      read.set(0);
      store.tombstones().lapsed(before(store, 0), "", 1, () -> false);
      assertThat(read.get()).as("it goes on where it was").isLessThan(2000);
      assertThat(new TreeSet<>(lapsed(store, HOUR))).isEqualTo(new TreeSet<>(keys(200, 2600)));
      Checks.auditRaisesNoAlarm(store);
    }
    machine = machine.withoutIndex();
    try (LogDeviceStore store = open()) {
      assertThat(lapsed(store, 3 * HOUR)).hasSize(2500);
    }
  }

  @Test
  void aForgottenTombstoneLeavesNothingAndAMovedOneHasItsNewSequence() throws IOException {
    try (LogDeviceStore store = open()) {
      assertThat(lapsed(store, 1)).isEmpty();
      submit(store, 0, 5, n -> Samples.delete(n, 1));
      submit(store, 5, 6, n -> Samples.put(n, 1, new byte[10_000]));
      submit(store, 5, 6, n -> Samples.delete(n, 2));
    }
    try (LogDeviceStore store = open()) {
      submit(store, 6, 7, n -> Samples.put(n, 1, new byte[1]));
      long before = store.lookup(Samples.key(0)).orElseThrow().sequence();
      store.compact();
      assertThat(store.lookup(Samples.key(0)).orElseThrow().sequence()).isGreaterThan(before);
      for (IndexedObject one :
          store.tombstones().lapsed(before(store, HOUR), "", 7, () -> false).tombstones()) {
        store
            .submit(new Mutation.Forget(one.key(), Mutation.Forget.Reason.PURGED, one.sequence()))
            .join();
      }
      assertThat(store.statistics(0).tombstones()).isZero();
    }
    assertThat(byTime()).containsExactly("fe0000");
  }

  @Test
  void theKeysAreThoseOfTheGoldenFile() throws IOException {
    try (LogDeviceStore store = open()) {
      submit(store, 0, 1, n -> Samples.delete(n, 7 * HOUR));
      submit(store, 1, 2, n -> Samples.removal(n, 5, 2 * HOUR));
      assertThat(lapsed(store, 8 * HOUR)).hasSize(2);
    }
    try (var golden = getClass().getResourceAsStream("/golden/tombstones-by-time-1.txt")) {
      assertThat(byTime())
          .isEqualTo(new String(golden.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    }
  }

  @Test
  void aMarkOrAPositionThatNoDeviceHasGivenIsRefused() throws IOException {
    Random random = new Random(1);
    try (LogDeviceStore store = open()) {
      submit(store, 0, 3, n -> Samples.delete(n, 1));
      Tombstones.Wanted wanted = before(store, HOUR);
      assertThatThrownBy(
              () -> lapsed(store, new Tombstones.Wanted(0, wanted.since(), wanted.before(), "abc")))
          .isInstanceOf(IllegalArgumentException.class);
      for (int i = 0; i < 500; i++) {
        byte[] position = new byte[36 + random.nextInt(3)];
        position[random.nextInt(position.length)] = (byte) random.nextInt();
        try {
          store
              .tombstones()
              .lapsed(wanted, "t" + HexFormat.of().formatHex(position), 7, () -> false);
        } catch (IllegalArgumentException refused) {
          assertThat(refused).message().isNotBlank();
        }
      }
      assertThat(lapsed(store, wanted)).hasSize(3);
    }
  }

  private List<String> byTime() {
    HexFormat hex = HexFormat.of();
    return machine
        .databases
        .contents(Machine.ROOT.resolve("index"))
        .get("expiries")
        .entrySet()
        .stream()
        .map(one -> hex.formatHex(one.getKey()) + " " + hex.formatHex(one.getValue()))
        .filter(line -> line.startsWith("f"))
        .map(String::strip)
        .toList();
  }
}
