package org.martlet.control.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.CrashDisk;
import org.martlet.common.disk.PowerLoss;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Which disks lose their votes. The machine `a` has two disks, and `b` has one.
class StampsTest {
  private static final Path ROOT = Path.of("/disk");

  private final Random random = new Random(1);
  private final List<String> withdrawn = new ArrayList<>();
  private long changes;
  private Ring ring = ring("a/d1", "a/d2", "b/d1");
  private Optional<Ring> secondRing = Optional.empty();

  private static Ring ring(String... places) {
    List<RingDevice> devices = new ArrayList<>();
    for (String place : places) {
      String[] parts = place.split("/", -1);
      devices.add(RingDevice.of(new DeviceId(devices.size()), 1, 1, parts[0], 6200, parts[1], 1));
    }
    return Ring.of(1, devices, new int[][] {{0, 0}}, 1);
  }

  private Slots slots(String host) {
    return new Slots(this::rings, server -> server.host().equals(host));
  }

  private SequencedMap<String, Ring> rings() {
    SequencedMap<String, Ring> rings = new LinkedHashMap<>();
    rings.put("object", ring);
    secondRing.ifPresent(other -> rings.put("object-1", other));
    return rings;
  }

  private final class Server {
    final Witness witness;
    final List<StampedDisk> disks = new ArrayList<>();

    /// @param neighbour that answers at the start
    Server(String host, Optional<Server> neighbour, CrashDisk... mounted) throws IOException {
      witness = new Witness(slots(host));
      for (CrashDisk disk : mounted) {
        String name = "d" + (disks.size() + 1);
        StampedService service =
            new StampedService("object", (files, root) -> withdrawn.add(host + "/" + name));
        disks.add(new StampedDisk(name, service, slots(host), witness, disk, random));
        disks.getLast().recall(ROOT);
      }
      neighbour.ifPresent(this::meet);
      for (StampedDisk disk : disks) {
        disk.admit(ROOT);
        disk.stamp();
      }
    }

    void meet(Server other) {
      other.witness.hear(Testimony.parse(witness.testimony().json()));
      witness.hear(Testimony.parse(other.witness.testimony().json()));
    }

    /// Opens disks again if they ask for that.
    Server follow(int seconds) throws IOException {
      for (int second = 0; second < seconds; second++) {
        for (StampedDisk disk : disks) {
          if (disk.keep(++changes).isPresent()) {
            disk.admit(ROOT);
            disk.stamp();
          }
        }
      }
      return this;
    }

    Server idle(int seconds) {
      for (int second = 0; second < seconds; second++) {
        disks.forEach(disk -> assertThat(disk.keep(changes)).isEmpty());
      }
      return this;
    }

    Server run(int seconds) {
      for (int second = 0; second < seconds; second++) {
        disks.forEach(disk -> assertThat(disk.keep(++changes)).isEmpty());
      }
      return this;
    }
  }

  private Server alone(String host, CrashDisk... disks) throws IOException {
    return new Server(host, Optional.empty(), disks);
  }

  private static CrashDisk empty() {
    return new CrashDisk(new PowerSwitch(), ROOT);
  }

  private static CrashDisk image(CrashDisk disk) {
    return disk.crash(CrashChoice.keepNothing(), new PowerSwitch());
  }

  @Test
  void theOtherDiskOfAMachineKnowsThatADiskWasReplaced() throws IOException {
    CrashDisk first = empty();
    CrashDisk old = empty();
    CrashDisk replacement = empty();
    alone("a", first, old).run(60);
    alone("a", first, replacement).run(1);
    withdrawn.clear();

    alone("a", first, old).run(1);
    alone("a", first, old).run(1);
    assertThat(withdrawn).containsExactly("a/d2");
    alone("a", first, replacement);
    assertThat(withdrawn).containsExactly("a/d2", "a/d2");
  }

  @Test
  void aReplacedDiskIsKnownThoughItHadItsSlotInAnotherRing() throws IOException {
    CrashDisk first = empty();
    CrashDisk old = empty();
    CrashDisk replacement = empty();
    ring = ring("a/d1");
    secondRing = Optional.of(ring("a/d1", "a/d2"));
    Server growing = alone("a", first, old).run(10);
    ring = ring("a/d1", "a/d2");
    growing.run(60);
    alone("a", first, old).run(10);
    assertThat(withdrawn).isEmpty();
    alone("a", first, replacement).run(10);
    withdrawn.clear();
    alone("a", first, replacement).run(10);
    assertThat(withdrawn).isEmpty();

    alone("a", first, old).run(10);
    alone("a", first, old).run(10);
    assertThat(withdrawn).containsExactly("a/d2");
    alone("a", first, replacement);
    assertThat(withdrawn).containsExactly("a/d2", "a/d2");
  }

  @Test
  void aNeighbourRefusesAReplacedDiskThatHadItsSlotInAnotherRing() throws IOException {
    CrashDisk old = empty();
    ring = ring("a/d1");
    secondRing = Optional.of(ring("a/d1", "b/d1"));
    Server a = alone("a", empty());
    alone("b", old).run(10).meet(a);
    ring = ring("a/d1", "b/d1");
    new Server("b", Optional.of(a), empty()).run(10).meet(a);

    Server returned = alone("b", old);
    returned.meet(a);

    assertThat(returned.witness.outdated()).containsEntry("d1", true);
  }

  @Test
  void aNeighbourKnowsAnOldImageThoughBothHaveRestartedAndMoved() throws IOException {
    CrashDisk ofA = empty();
    CrashDisk ofB = empty();
    Server a = alone("a", ofA);
    Server b = alone("b", ofB);
    CrashDisk snapshot = image(ofB);
    b.run(5).meet(a);
    a.run(5);

    ring = ring("x/d1", "x/d2", "y/d1");
    new Server("y", Optional.of(alone("x", ofA)), snapshot).run(10);
    assertThat(withdrawn).containsExactly("y/d1");
  }

  @Test
  void anImageThatHasRunUnseenForLongerThanItMissedIsStillNoticed() throws IOException {
    CrashDisk disk = empty();
    Server a = alone("a", empty());
    Server b = alone("b", disk);
    CrashDisk snapshot = image(disk);
    b.run(5).meet(a);

    Server restored = alone("b", snapshot).run(600);
    restored.meet(a);
    StampedDisk outdated = restored.disks.getFirst();
    assertThat(outdated.keep(++changes)).isPresent();
    outdated.admit(ROOT);
    restored.run(5).meet(a);
    restored.run(5);
    assertThat(withdrawn).containsExactly("b/d1");
  }

  @Test
  void whatAnOldDiskRemembersCostsNoOtherDiskItsVote() throws IOException {
    CrashDisk first = empty();
    CrashDisk second = empty();
    alone("a", first, second).run(10);
    CrashDisk old = image(second);
    alone("a", first, second).run(10);
    CrashDisk replacement = empty();
    for (int start = 0; start < 3 * History.MAX_RUNS; start++) {
      alone("a", replacement, second).run(1);
    }
    withdrawn.clear();

    alone("a", replacement, old).run(10);
    assertThat(withdrawn).containsExactly("a/d2");
  }

  @Test
  void idleDisksAreNotWrittenAndOneChangeIsStoredByAllWitnesses() throws IOException {
    PowerSwitch power = new PowerSwitch();
    CrashDisk ofA = new CrashDisk(power, ROOT);
    CrashDisk ofB = new CrashDisk(power, ROOT);
    Server a = alone("a", ofA, new CrashDisk(power, ROOT));
    Server b = alone("b", ofB);
    IntStream.range(0, 3).forEach(round -> a.idle(5).meet(b.idle(5)));
    long calls = power.calls();
    IntStream.range(0, 12).forEach(round -> a.idle(5).meet(b.idle(5)));
    assertThat(power.calls()).isEqualTo(calls);

    CrashDisk snapshot = image(ofB);
    for (int second = 0; second < 5; second++) {
      b.disks.getFirst().keep(1);
    }
    b.meet(a);
    a.idle(5);
    new Server("b", Optional.of(alone("a", image(ofA))), snapshot);
    assertThat(withdrawn).containsExactly("b/d1");
  }

  @Test
  @Tag("slow")
  void noPowerCutCostsADiskItsVote() throws IOException {
    for (int round = 0; round < 200; round++) {
      Server a = alone("a", empty());
      PowerSwitch power = new PowerSwitch();
      CrashDisk disk = new CrashDisk(power, ROOT);
      Server b = alone("b", disk);
      power.cutAt(power.calls() + 1 + round % 25);
      assertThatThrownBy(() -> IntStream.range(0, 100).forEach(second -> b.run(1).meet(a)))
          .isInstanceOf(PowerLoss.class);

      new Server("b", Optional.of(a), disk.crash(CrashChoice.random(random), new PowerSwitch()));
    }
    assertThat(withdrawn).isEmpty();
  }

  @Test
  void aDiskInThePlaceOfAnotherWaitsUntilTheRingsHaveItThere() throws IOException {
    CrashDisk disk = empty();
    alone("b", disk);
    StampedService service = new StampedService("object", (files, root) -> withdrawn.add("d2"));
    StampedDisk moved =
        new StampedDisk("d2", service, slots("a"), new Witness(slots("a")), disk, random);
    assertThatThrownBy(() -> moved.admit(ROOT)).hasMessageContaining("holds the disk b:6200/d1");
    assertThat(moved.deservesAnotherTry()).isFalse();

    ring = ring("a/d1", "a/d2", "a/d3");
    assertThat(moved.deservesAnotherTry()).isFalse();
    ring = ring("a/d1", "b/d1", "a/d2");
    assertThat(moved.deservesAnotherTry()).isTrue();
    moved.admit(ROOT);
    assertThat(withdrawn).isEmpty();
  }

  @Test
  void disksOpenWhereTheyAreThoughRingsThatAreBuiltAnewGiveThemOtherNumbers() throws IOException {
    CrashDisk first = empty();
    CrashDisk second = empty();
    CrashDisk third = empty();
    alone("a", first, second).run(10).meet(alone("b", third).run(10));

    for (Ring anew : List.of(ring("a/d2", "a/d1", "b/d1"), ring("y/d1", "x/d2", "x/d1"))) {
      ring = anew;
      boolean isMoved = anew.devices().getFirst().ip().equals("y");
      Server a = alone(isMoved ? "x" : "a", first, second);
      assertAtRest(a, new Server(isMoved ? "y" : "b", Optional.of(a), third));
    }
  }

  @Test
  void runningDisksFollowRingsThatAreBuiltAnewAndTakenBack() throws IOException {
    CrashDisk disk = empty();
    Server a = alone("a", empty(), empty()).run(10);
    Server b = alone("b", disk).run(10);
    a.meet(b);
    Ring before = ring;

    ring = ring("b/d1", "a/d1", "a/d2");
    assertAtRest(a, b);
    assertThat(b.witness.testimony().own()).containsOnlyKeys("object/0");
    assertThat(a.witness.testimony().own()).containsOnlyKeys("object/1", "object/2");

    ring = before;
    withdrawn.clear();
    new Server("b", Optional.of(a), disk);
    assertThat(withdrawn).containsExactly("b/d1");
  }

  @Test
  void aDiskThatServedForAnotherWhileAddressesWereSwappedOpensAgain() throws IOException {
    CrashDisk disk = empty();
    Server b = alone("b", disk).run(10);
    Server a = alone("a", empty());
    a.meet(b);
    ring = ring("b/d1", "b/d2", "a/d1");
    b.follow(10);
    assertThat(withdrawn).containsExactly("b/d1");

    alone("a", disk).run(10);
    assertThat(withdrawn).containsExactly("b/d1", "a/d1");
  }

  /// After a while, no disk loses its vote any more.
  private void assertAtRest(Server a, Server b) throws IOException {
    for (int round = 0; round < 3; round++) {
      a.follow(5).meet(b.follow(5));
    }
    for (int round = 0; round < 3; round++) {
      a.run(5).meet(b.run(5));
    }
  }

  @Test
  void serversChooseEachOtherAndOnlyAFew() {
    ring = ring(IntStream.range(0, 9).mapToObj(n -> "s" + n + "/d1").toArray(String[]::new));
    assertThat(slots("s0").neighbours())
        .extracting(Endpoint::host)
        .containsExactly("s7", "s8", "s1", "s2");
    assertThat(slots("s7").neighbours()).extracting(Endpoint::host).contains("s0");
    assertThat(slots("stranger").neighbours()).isEmpty();
  }

  @Test
  void damagedTestimonyIsRefusedOrHarmless() throws IOException {
    Witness witness = alone("a", empty(), empty()).run(5).witness;
    byte[] sound = witness.testimony().json();
    for (int round = 0; round < 3000; round++) {
      byte[] damaged = sound.clone();
      damaged[random.nextInt(damaged.length)] = (byte) "-9.e[]{}\",:n".charAt(random.nextInt(12));
      try {
        witness.hear(Testimony.parse(damaged));
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageNotContaining("\0");
      }
    }
    assertThat(witness.testimony().seen()).hasSizeLessThanOrEqualTo(3);
  }
}
