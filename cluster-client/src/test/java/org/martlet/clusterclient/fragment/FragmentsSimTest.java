package org.martlet.clusterclient.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.clusterclient.fragment.SimulatedDevices.Fault;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.runtime.Seeds;

/// Random schemes, sizes, ranges and faults.
@Tag("short")
@Tag("simulations")
class FragmentsSimTest {
  private static final List<Scheme> SCHEMES =
      List.of(
          Scheme.copies(1),
          Scheme.copies(3),
          new Scheme(2, 1),
          new Scheme(2, 2),
          new Scheme(4, 2),
          new Scheme(5, 3));

  static IntStream seeds() {
    return Arrays.stream(Seeds.from(0, 30, 60)).mapToInt(Math::toIntExact);
  }

  static byte[] content(int size) {
    byte[] bytes = new byte[size];
    new SplittableRandom(size).nextBytes(bytes);
    return bytes;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anAcknowledgedBodySurvivesAnyMachineAndAnyDevice(int seed) throws Exception {
    var random = new SplittableRandom(seed);
    Scheme scheme = SCHEMES.get(1 + seed % (SCHEMES.size() - 1));
    int count = scheme.fragments() + random.nextInt(4);
    int machines = random.nextInt(1, count + 1);
    int domains = machines == 1 ? count : machines;
    var devices = new SimulatedDevices(scheme, count, machines, seed);
    byte[] bytes = content(size(scheme, random));
    devices.run(
        () -> {
          damage(devices, random.nextInt(4), bytes.length / scheme.data(), random);
          Optional<CodedBody> body = devices.write(bytes);
          if (body.isPresent()) {
            assertSurvivesAnyOf(domains, devices, body.get(), bytes);
          }
        });
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anUploadSurvivesTheDeathOfAMachineOrADeviceAtAnyByte(int seed) throws Exception {
    var random = new SplittableRandom(seed);
    Scheme scheme = SCHEMES.get(1 + seed % (SCHEMES.size() - 1));
    int fewest = Math.max(3, Math.ceilDiv(scheme.fragments(), scheme.parity()));
    int machines = random.nextInt(fewest, scheme.fragments() + 1);
    int count = scheme.fragments() + random.nextInt(2) * random.nextInt(7);
    var devices = new SimulatedDevices(scheme, count, machines, seed);
    byte[] bytes = content(size(scheme, random));
    int length = (int) new Stripes(scheme, bytes.length).fragmentLength();
    int offset = random.nextInt(4) == 0 ? length : random.nextInt(length);
    Fault fault = random.nextBoolean() ? Fault.BREAKS : Fault.STALLS;
    int step = random.nextInt(3) == 0 ? count : machines;
    for (int i = random.nextInt(machines); i < count; i += step) {
      // A handoff has no body in which it could die.
      devices.get(i).dies(i < scheme.fragments() ? fault : Fault.HUNG, offset);
    }
    devices.run(
        () -> assertSurvivesAnyOf(machines, devices, devices.write(bytes).orElseThrow(), bytes));
  }

  /// Counts only the fragments that are there now.
  private static void assertSurvivesAnyOf(
      int domains, SimulatedDevices devices, CodedBody body, byte[] bytes)
      throws InterruptedException {
    var acknowledged = devices.all.stream().map(device -> Map.copyOf(device.fragments)).toList();
    devices.time.sleep(Duration.ofMinutes(1));
    for (int lost = 0; lost < domains; lost++) {
      for (int i = 0; i < devices.all.size(); i++) {
        devices.get(i).fragments.keySet().retainAll(acknowledged.get(i).keySet());
        devices.get(i).fails(i % domains == lost ? Fault.DOWN : Fault.NONE, 0);
      }
      assertThat(Arrays.mismatch(devices.read(body), bytes)).isEqualTo(-1);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aReadSurvivesMFaultsAndNeverGivesAWrongByte(int seed) throws Exception {
    var random = new SplittableRandom(seed);
    Scheme scheme = SCHEMES.get(seed % SCHEMES.size());
    var devices = new SimulatedDevices(scheme, scheme.fragments() + random.nextInt(2), 1, seed);
    byte[] bytes = content(size(scheme, random));
    devices.run(
        () -> {
          CodedBody body = devices.write(bytes).orElseThrow();
          if (random.nextInt(3) == 0) {
            devices.rings.replace(devices.ring(1));
          }
          for (int round = 0; round < 10; round++) {
            int faults = random.nextInt(scheme.parity() + 3);
            damage(devices, faults, (int) body.fragmentLength(), random);
            int from = round == 0 ? 0 : random.nextInt(bytes.length);
            int to = round < 2 ? bytes.length : Math.min(bytes.length, from + size(scheme, random));
            byte[] read =
                devices.read(
                    devices.open(body, from, to),
                    () -> devices.time.sleep(Duration.ofSeconds(random.nextInt(20) == 0 ? 3 : 0)));
            int end = faults <= scheme.parity() ? to : from + read.length;
            assertThat(Arrays.mismatch(read, 0, read.length, bytes, from, end))
                .as("round %s", round)
                .isEqualTo(-1);

            try (Body abandoned = devices.open(body, from, to)) {
              abandoned.next().thenAccept(Chunk::release);
              devices.time.sleep(Duration.ofMillis(random.nextInt(4)));
            }
          }
        });
  }

  private static int size(Scheme scheme, RandomGenerator random) {
    return switch (random.nextInt(5)) {
      case 0 -> random.nextInt(1, 20);
      case 1 -> random.nextInt(1, 4) * scheme.stripeSize() + random.nextInt(-2, 8);
      case 2 -> random.nextInt(1, 2 * Scheme.UNIT);
      default -> random.nextInt(1, 5 * scheme.stripeSize());
    };
  }

  private static void damage(
      SimulatedDevices devices, int faults, int length, RandomGenerator random) {
    devices.all.forEach(device -> device.fault = Fault.NONE);
    for (int i = 0; i < faults; i++) {
      devices
          .get(random.nextInt(devices.all.size()))
          .fails(
              Fault.values()[random.nextInt(1, Fault.values().length)], random.nextInt(length + 1));
    }
  }
}
