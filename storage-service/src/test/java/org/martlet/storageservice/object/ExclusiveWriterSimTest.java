package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Interleaving;
import org.martlet.clusterclient.backend.RegisterDevices;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.clusterclient.object.ExclusiveWriter.Sent;
import org.martlet.clusterclient.object.Pause;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.Seeds;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;

/// Many writers replace one content by another, each on the condition that it is still there, while
/// messages are lost and late, devices are wiped and the ring changes.
///
/// Each content is written once, and it is known which one it replaced. So the history is right if
/// all writes that succeeded lie on one chain, which ends at what is there at last; if none is on
/// it that was refused; and if what a refused one wanted to replace was being replaced by then.
///
/// A failure names its seed; `-Dsim.seed=N` replays it, `-Dsim.seeds=N` runs more of them.
@Tag("short")
@Tag("simulations")
class ExclusiveWriterSimTest {
  /// Each has one writer: those of one proxy take turns.
  private static final int PROXIES = 6;

  private static final int WRITES = 12;

  /// A write that has begun.
  ///
  /// @param from what it replaces; empty for a creation
  /// @param at when it began
  private record Write(Optional<String> from, int at) {}

  private final Map<String, Write> writes = new HashMap<>();

  /// When they succeeded, and when they were refused.
  private final Map<String, Integer> done = new HashMap<>();

  private final Map<String, Integer> refused = new HashMap<>();

  private int moments;
  private Versioning versioning = Versioning.NEVER;

  @ParameterizedTest
  @CsvSource({"0, NEVER", "5, NEVER", "20, NEVER", "0, ON", "5, ON"})
  void allThatSucceededLieOnOneChain(int faultsInHundred, Versioning kept) throws Exception {
    versioning = kept;
    long[] seeds = Seeds.from(1, 10, 40);
    int successes = 0;
    for (long seed : seeds) {
      writes.clear();
      done.clear();
      refused.clear();
      run(seed, faultsInHundred);
      successes += done.size();
    }
    assertThat(successes).isGreaterThan(seeds.length * WRITES / 4);
  }

  /// The others have one vote each, which rivals can split.
  @ParameterizedTest
  @CsvSource({"2, NEVER", "3, NEVER", "4, NEVER", "2, ON", "4, ON"})
  void aFewRivalsAllGetAnAnswerWhileOnePrimaryIsAway(int rivals, Versioning kept) throws Exception {
    versioning = kept;
    assertAllAreAnswered(rivals, RegisterDevices::takeOneAway);
  }

  @ParameterizedTest
  @EnumSource(names = {"NEVER", "ON"})
  void manyRivalsAllGetAnAnswerInAHealthyCluster(Versioning kept) throws Exception {
    versioning = kept;
    assertAllAreAnswered(PROXIES, devices -> {});
  }

  private void assertAllAreAnswered(int rivals, Consumer<RegisterDevices> fault) throws Exception {
    long[] seeds = Seeds.from(1, 5, 20);
    long unanswered = 0;
    for (long seed : seeds) {
      writes.clear();
      done.clear();
      refused.clear();
      compete(seed, rivals, fault);
      unanswered += writes.size() - done.size() - refused.size();
    }
    assertThat(unanswered).as("503s among %d writes", seeds.length * rivals * WRITES).isZero();
  }

  private void compete(long seed, int rivals, Consumer<RegisterDevices> fault)
      throws InterruptedException {
    Interleaving interleaving = new Interleaving(seed);
    RegisterDevices devices = new RegisterDevices(seed, 0, interleaving::step);
    fault.accept(devices);
    List<Runnable> writers = new ArrayList<>();
    for (int proxy = 0; proxy < rivals; proxy++) {
      StorageCluster cluster = devices.cluster(devices.holder());
      Random random = new Random(seed * 100 + proxy);
      // As Backoff does, if a message takes a millisecond.
      Pause pause = attempt -> interleaving.rest(random.nextInt(Math.min(500, 20 << attempt)));
      TimestampSource timestamps = new TimestampSource(() -> Instant.ofEpochSecond(1000));
      ExclusiveWriter writer = new ExclusiveWriter(cluster, timestamps, pause);
      writers.add(() -> write(cluster, writer, devices, () -> {}, random));
    }
    interleaving.run(writers);
    check(devices.end(List.of()), "seed " + seed);
    assertThat(devices.storedTwice()).as("seed %d", seed).isEmpty();
  }

  /// It may be lost with that device, and then nothing was there.
  @Test
  void nobodyIsRefusedForWhatOneDeviceAloneHas() {
    RegisterDevices devices = new RegisterDevices(1, 0, () -> {});
    devices.keepOnOne("half done");
    StorageCluster cluster = devices.cluster(devices.holder());
    TimestampSource timestamps = new TimestampSource(() -> Instant.ofEpochSecond(1000));
    ExclusiveWriter writer = new ExclusiveWriter(cluster, timestamps, attempt -> {});
    assertThatThrownBy(() -> put(cluster, writer, "mine", WriteCondition.ABSENT))
        .isInstanceOfSatisfying(
            Failure.class, e -> assertThat(e.kind()).isEqualTo(Failure.Kind.UNAVAILABLE));
    assertThatCode(() -> put(cluster, writer, "mine", WriteCondition.is("half done")))
        .as("but it can be replaced")
        .doesNotThrowAnyException();
  }

  private void put(
      StorageCluster cluster, ExclusiveWriter writer, String content, WriteCondition condition)
      throws InterruptedException {
    ObjectTarget target =
        new ObjectTarget(ObjectPath.object("a", "c", "o"), 0, content, false, versioning);
    byte[] body = content.getBytes(StandardCharsets.UTF_8);
    try {
      writer.run(
          target,
          condition,
          true,
          claim -> {
            Put command =
                new Put(
                    versioning,
                    Optional.empty(),
                    new Headers(),
                    Map.of(),
                    Transfer.streamed(body.length));
            BackendRequest put =
                target.request(claim.change(command)).withBody(() -> Body.of(body));
            return new Sent<>(content, cluster.exclusiveWrites().change(claim, put));
          });
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }

  private void run(long seed, int faultsInHundred) throws InterruptedException {
    Interleaving interleaving = new Interleaving(seed);
    RegisterDevices devices = new RegisterDevices(seed, faultsInHundred, interleaving::step);
    List<RingHolder> rings = new ArrayList<>();
    for (int proxy = 0; proxy < PROXIES; proxy++) {
      rings.add(devices.holder());
    }
    List<Runnable> writers = new ArrayList<>();
    for (int proxy = 0; proxy < PROXIES; proxy++) {
      StorageCluster cluster = devices.cluster(rings.get(proxy));
      // Their clocks differ.
      Instant now = Instant.ofEpochSecond(1000 + proxy);
      ExclusiveWriter writer =
          new ExclusiveWriter(
              cluster,
              new TimestampSource(() -> now),
              attempt -> {
                devices.meanwhile(rings);
                interleaving.step();
              });
      Random random = new Random(seed * 100 + proxy);
      writers.add(() -> write(cluster, writer, devices, () -> devices.meanwhile(rings), random));
    }
    interleaving.run(writers);
    check(devices.end(rings), "seed " + seed);
    assertThat(devices.storedTwice()).as("seed %d", seed).isEmpty();
  }

  private void write(
      StorageCluster cluster,
      ExclusiveWriter writer,
      RegisterDevices devices,
      Runnable meanwhile,
      Random random) {
    Optional<String> known = Optional.empty();
    for (int i = 0; i < WRITES; i++) {
      int at = ++moments;
      String name = "w" + at;
      Optional<String> from = known;
      writes.put(name, new Write(from, at));
      WriteCondition condition = from.map(WriteCondition::is).orElse(WriteCondition.ABSENT);
      try {
        put(cluster, writer, name, condition);
        done.put(name, ++moments);
        known = Optional.of(name);
      } catch (Failure failure) {
        if (failure.kind() != Failure.Kind.UNAVAILABLE) {
          refused.put(name, ++moments);
        }
        known = devices.look(random);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      meanwhile.run();
    }
  }

  private void check(Optional<String> last, String what) {
    Map<Optional<String>, String> next = new HashMap<>();
    for (Optional<String> at = last; at.isPresent(); at = writes.get(at.get()).from()) {
      String other = next.put(writes.get(at.get()).from(), at.get());
      assertThat(other).as("%s: two replaced the same", what).isNull();
    }
    assertThat(next.values())
        .as("%s: succeeded, but did not lead to %s", what, last)
        .containsAll(done.keySet());
    refused.forEach(
        (name, ended) -> {
          assertThat(next.values()).as("%s: refused, but is there", what).doesNotContain(name);
          Optional<String> wanted = writes.get(name).from();
          // What nobody was told to be there may have come later.
          if (wanted.isEmpty()
              || done.getOrDefault(wanted.get(), Integer.MAX_VALUE) < writes.get(name).at()) {
            assertThat(next).as("%s: nothing replaced %s", what, wanted).containsKey(wanted);
            assertThat(writes.get(next.get(wanted)).at())
                .as("%s: %s was refused before anything else began", what, name)
                .isLessThan(ended);
          }
        });
  }
}
