package org.martlet.background.segments;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Workers;
import org.martlet.background.segments.PartsWorld.Key;
import org.martlet.background.segments.PartsWorld.State;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledger.Name;
import org.martlet.clusterclient.parts.ManifestWrite;
import org.martlet.clusterclient.parts.PartList;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.Seeds;

/// Completions, aborts, renames, archives, overwrites, deletions and downloads race with each other
/// and with three removers. After every step, each manifest and each running download must have all
/// its parts, and each open upload, too.
@Tag("short")
@Tag("simulations")
class PartRemovalSimTest {
  private static final int UPLOADS = 3;
  private static final int NAMES = 3;
  private static final Duration PASS = Duration.ofSeconds(15);

  static LongStream seeds() {
    return Arrays.stream(Seeds.from(1, 5, 150));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noCrashOrLostMessageCostsAPartThatIsNeeded(long seed) {
    Story story = new Story(seed, seed % 2 == 0 ? 25 : 120);
    story.race();
    story.deleteAll();
    story
        .uploadsLeft()
        .forEach(id -> assertThat(story.world.ledgers.get(id)).isNotEqualTo(Ledger.Final.CLOSED));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void withoutFaultsOfProxiesNothingIsLeftWhenAllObjectsAreGone(long seed) {
    Story story = new Story(seed, 0);
    story.race();
    story.deleteAll();
    assertThat(story.uploadsLeft()).isEmpty();
    assertThat(story.world.notes).allMatch(Map::isEmpty);
  }

  @Test
  void aCompletionLeavesOnlyItsPartsAndADeletionNothingWithinMinutesAlsoWithOneRemover() {
    for (int device = 0; device < PartsWorld.DEVICES; device++) {
      Story story = new Story(device, 0);
      LedgerMark mark = story.uploads.getFirst();
      story.completeOnce(mark, false, Death.NEVER);
      story.remove(device, Duration.ofMinutes(6));
      assertThat(story.partsOf(mark)).containsExactlyElementsOf(Story.list(mark, 0));
      story.world.start(() -> story.delete(new Key(story.name(0), VersionId.NULL)));
      story.world.run();
      story.remove(device, Duration.ofMinutes(6));
      assertThat(story.partsOf(mark)).isEmpty();
      assertThat(story.partsOf(story.uploads.getLast())).as("of an open upload").hasSize(5);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "true, true"})
  void aManifestThatItsLedgerLacksKeepsItsParts(boolean isVersion, boolean hasRival) {
    Story story = new Story(1, 0);
    LedgerMark mark = story.uploads.getFirst();
    if (hasRival) {
      story.completeOnce(mark, true, Death.NEVER);
    }
    story.completePastLedger(mark, isVersion);

    for (int device = 0; device < PartsWorld.DEVICES; device++) {
      story.remove(device, Duration.ofMinutes(6));
    }

    assertThat(story.partsOf(mark)).containsAll(Story.list(mark, 1));
    assertThat(story.world.ledgers).containsEntry(mark.upload(), Ledger.Final.ABANDONED);
    assertThat(story.world.notes).allMatch(Map::isEmpty);
  }

  @Test
  void soDoesOneThatIsRenamedBetweenTheTwoSteps() {
    Story story = new Story(1, 0);
    PartsWorld world = story.world;
    LedgerMark mark = story.uploads.getFirst();
    Key old = story.completePastLedger(mark, false);
    PartRelease release = new PartRelease(world, world, () -> world.now);

    world.start(
        () -> {
          Ledger closed = release.judge(mark, old.name()).fixed().orElseThrow();
          world.overrule(mark.upload());
          world.send(new Key(story.name(1), VersionId.NULL), world.records.get(old));
          story.delete(old);
          release.free(mark, closed, Set.of(old.name()));
        });
    world.run();

    assertThat(story.partsOf(mark)).containsAll(Story.list(mark, 1));
  }

  /// When the proxy of a completion dies.
  enum Death {
    NEVER,
    BEFORE_SENDING,
    AFTER_SENDING
  }

  @ParameterizedTest
  @CsvSource({
    "AFTER_SENDING, false, false",
    "AFTER_SENDING, false, true",
    "AFTER_SENDING, true, false",
    "AFTER_SENDING, true, true",
    "BEFORE_SENDING, false, true"
  })
  void aDeadProxyKeepsNoPartsOfAnObjectThatIsDeleted(
      Death death, boolean isVersioned, boolean isRepeated) {
    Story story = new Story(1, 0);
    LedgerMark mark = story.uploads.getFirst();
    story.completeOnce(mark, isVersioned, death);
    if (isRepeated) {
      story.completeOnce(mark, isVersioned, Death.NEVER);
    }
    story.deleteAll();
    assertThat(story.world.parts).isEmpty();
    assertThat(story.world.notes).allMatch(Map::isEmpty);
  }

  /// Nobody can tell such a proxy from one that stands still.
  @Test
  void aManifestThatIsNowhereKeepsThePartsUntilItsNameHasALaterRecord() {
    Story story = new Story(1, 0);
    LedgerMark mark = story.uploads.getFirst();
    story.completeOnce(mark, false, Death.BEFORE_SENDING);
    story.deleteAll();
    assertThat(story.partsOf(mark)).containsAll(Story.list(mark, 0));
    story.world.start(() -> story.overwrite(story.name(0)));
    story.world.run();
    story.remove(0, Duration.ofMinutes(6));
    assertThat(story.partsOf(mark)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"55, 0", "70, 3"})
  void aRemoverWaitsAnHourForAProxyThatStandsStill(int minutes, int leftToTheScan) {
    Story story = new Story(1, 0);
    LedgerMark mark = story.uploads.getFirst();
    Timestamp at = story.world.timestamps.next();
    var write =
        new ManifestWrite(
            story.world,
            mark,
            new ManifestWrite.Manifest(at, story.name(0), PartList.of(Story.list(mark, 0)), true));
    story.world.start(
        () -> {
          assertThat(write.announce(at)).isTrue();
          story.delete(PartsWorld.recordOf(mark));
        });
    story.world.run();
    story.remove(0, Duration.ofMinutes(minutes));
    assertThat(story.partsOf(mark)).containsAll(Story.list(mark, 0));
    write.refused(at);
    story.world.start(write::end);
    story.world.run();
    story.remove(0, Duration.ofMinutes(6));
    assertThat(story.partsOf(mark)).hasSize(leftToTheScan);
    assertThat(story.world.notes.getFirst()).isEmpty();
  }

  private static final class Story {
    private final PartsWorld world;
    private final Random random;
    private final List<LedgerMark> uploads = new ArrayList<>();

    /// The uploads whose proxy has stood still for longer than removers wait.
    private final Set<String> overdue = new HashSet<>();

    private final int faultEvery;
    private Death death = Death.NEVER;

    Story(long seed, int faultEvery) {
      this.world = new PartsWorld(seed);
      this.random = world.random;
      this.faultEvery = faultEvery;
      for (int i = 0; i < UPLOADS; i++) {
        LedgerMark mark = new LedgerMark("%032x".formatted(i), 0, PartsWorld.PARTS);
        uploads.add(mark);
        world.start(() -> begin(mark));
      }
      world.run();
    }

    private void begin(LedgerMark mark) {
      Key record = PartsWorld.recordOf(mark);
      world.send(record, new State(world.timestamps.next(), true, mark, null));
      world.create(mark, record.name());
      for (String part : List.of("bytes/1/0", "bytes/2/0", "bytes/2/1", "part/1", "part/2")) {
        String name = mark.upload() + "/" + part;
        world.parts.put(name, new PartStore.Part(name, 1, world.timestamps.next()));
      }
    }

    static List<String> list(LedgerMark mark, int attempt) {
      return List.of(mark.upload() + "/bytes/1/0", mark.upload() + "/bytes/2/" + attempt);
    }

    List<String> partsOf(LedgerMark mark) {
      return world.parts.keySet().stream().filter(name -> name.startsWith(mark.upload())).toList();
    }

    /// Those that still have parts, and are not left to the scan.
    List<String> uploadsLeft() {
      return world.parts.keySet().stream()
          .map(UploadNames::uploadOfPart)
          .filter(id -> !overdue.contains(id))
          .toList();
    }

    Name name(int number) {
      return new Name(ObjectPath.object("a", "c", "o" + number), 0);
    }

    void race() {
      world.faultEvery = faultEvery;
      for (int device = 0; device < PartsWorld.DEVICES; device++) {
        startRemover(device, 200);
      }
      for (int client = 0; client < 4; client++) {
        world.start(() -> repeat(8, this::anything));
      }
      world.run();
      world.faultEvery = 0;
      assertThat(world.ledgers)
          .as("no manifest has had to overrule a ledger")
          .doesNotContainValue(Ledger.Final.ABANDONED);
    }

    /// A process that dies is started again, and knows nothing.
    private void repeat(int times, PartsWorld.Actor actor) throws Exception {
      for (int i = 0; i < times; i++) {
        try {
          actor.run();
        } catch (PartsWorld.Crash | Refusal expected) {
          // The next one begins.
        }
      }
    }

    private PartRemover remover(int device) {
      Ticker ticker =
          new Ticker() {
            @Override
            public long read() {
              return Duration.between(Instant.EPOCH, world.now).toNanos();
            }
          };
      return new PartRemover(
          new PartRelease(world, world, () -> world.now),
          (local, record) -> device,
          new PartRemover.Pace(PartsWorld.GRACE, ticker, new Workers(1)),
          List.of(new LocalDevice<>("d" + device, any -> false, world.notesOf(device))),
          () -> world.now);
    }

    private void startRemover(int device, int passes) {
      int[] left = {passes};
      world.start(
          () ->
              repeat(
                  passes,
                  () -> {
                    for (PartRemover remover = remover(device); left[0] > 0; left[0]--) {
                      remover.pass();
                      world.now = world.now.plus(PASS.dividedBy(3));
                    }
                  }));
    }

    void remove(int device, Duration time) {
      Instant end = world.now.plus(time);
      world.start(
          () -> {
            for (PartRemover remover = remover(device); world.now.isBefore(end); ) {
              remover.pass();
              world.now = world.now.plus(PASS);
            }
          });
      world.run();
    }

    void deleteAll() {
      for (Key key : List.copyOf(world.records.keySet())) {
        world.start(() -> delete(key));
      }
      world.run();
      for (int device = 0; device < PartsWorld.DEVICES; device++) {
        remove(device, Duration.ofMinutes(15));
      }
    }

    private void anything() throws Exception {
      for (int pause = random.nextInt(12); pause > 0; pause--) {
        world.step();
      }
      LedgerMark mark = uploads.get(random.nextInt(UPLOADS));
      Name name = name(random.nextInt(NAMES));
      boolean isVersioned = random.nextInt(3) == 0;
      switch (random.nextInt(10)) {
        case 0, 1, 2 -> complete(mark, random.nextInt(4) / 3, name, isVersioned);
        case 3 -> delete(PartsWorld.recordOf(mark));
        case 4 -> overwrite(name);
        case 5, 6 -> withManifest((key, state) -> copy(key, state, name, isVersioned));
        case 7 -> withManifest((key, state) -> read(state));
        default -> withManifest((key, state) -> delete(key));
      }
    }

    private interface OfManifest {
      void run(Key key, State state) throws Exception;
    }

    private void withManifest(OfManifest work) throws Exception {
      world.step();
      List<Key> live =
          world.records.keySet().stream()
              .filter(k -> world.records.get(k).parts() != null)
              .toList();
      if (!live.isEmpty()) {
        Key key = live.get(random.nextInt(live.size()));
        work.run(key, world.records.get(key));
      }
    }

    void complete(LedgerMark mark, int attempt, Name name, boolean isVersioned) throws Exception {
      world.step();
      Key record = PartsWorld.recordOf(mark);
      if (world.records.get(record).isLive()
          && write(mark, list(mark, attempt), name, isVersioned)) {
        delete(record);
      }
    }

    /// Repeats a completion until it has come as far as to send its manifest.
    void completeOnce(LedgerMark mark, boolean isVersioned, Death when) {
      death = when;
      world.start(
          () -> {
            while (world.records.get(PartsWorld.recordOf(mark)).isLive()) {
              complete(mark, 0, name(0), isVersioned);
            }
          });
      world.run();
      death = Death.NEVER;
    }

    Key completePastLedger(LedgerMark mark, boolean isVersion) {
      Timestamp at = world.timestamps.next();
      Key key = new Key(name(0), isVersion ? new VersionId(at) : VersionId.NULL);
      world.start(
          () -> {
            world.send(key, new State(at, true, null, list(mark, 1)));
            delete(PartsWorld.recordOf(mark));
          });
      world.run();
      return key;
    }

    private void mayDie(Death now) {
      if (death == now) {
        throw new PartsWorld.Crash();
      }
    }

    /// A rename, or a copy to an archive that the overwrite may never follow.
    private void copy(Key from, State source, Name to, boolean isVersioned) throws Exception {
      if (write(source.mark(), source.parts(), to, isVersioned) && random.nextInt(4) > 0) {
        delete(from);
      }
    }

    private boolean write(LedgerMark mark, List<String> parts, Name name, boolean isVersioned)
        throws Exception {
      Instant due = world.now.plus(PartRelease.LONGEST_WRITE);
      try {
        return send(mark, parts, name, isVersioned);
      } finally {
        if (world.now.isAfter(due)) {
          overdue.add(mark.upload());
        }
      }
    }

    private boolean send(LedgerMark mark, List<String> parts, Name name, boolean isVersioned)
        throws Exception {
      ManifestWrite write =
          new ManifestWrite(
              world,
              mark,
              new ManifestWrite.Manifest(
                  world.timestamps.next(), name, PartList.of(parts), isVersioned));
      boolean isStored = false;
      // Without any round, its condition has failed.
      for (int rounds = random.nextInt(6); rounds > 0 && !isStored; rounds--) {
        Timestamp at = world.timestamps.next();
        world.mayStall();
        if (!write.announce(at)) {
          break;
        }
        world.mayStall();
        Key key = new Key(name, isVersioned ? new VersionId(at) : VersionId.NULL);
        mayDie(Death.BEFORE_SENDING);
        if (death == Death.NEVER && random.nextInt(8) == 0) {
          write.refused(at);
        } else {
          isStored = world.send(key, new State(at, true, mark, parts));
          mayDie(Death.AFTER_SENDING);
        }
      }
      write.end();
      return isStored;
    }

    void delete(Key key) {
      world.send(key, new State(world.timestamps.next(), false, null, null));
    }

    private void overwrite(Name name) {
      world.send(
          new Key(name, VersionId.NULL), new State(world.timestamps.next(), true, null, null));
    }

    private void read(State manifest) {
      var read = new PartsWorld.Read(manifest.mark().upload(), manifest.parts(), world.now);
      world.reads.add(read);
      try {
        for (int steps = random.nextInt(150); steps > 0; steps--) {
          world.step();
        }
      } finally {
        world.reads.remove(read);
      }
    }
  }
}
