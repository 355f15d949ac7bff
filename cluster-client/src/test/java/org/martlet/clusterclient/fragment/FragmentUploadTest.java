package org.martlet.clusterclient.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.clusterclient.fragment.FragmentCounts.Event;
import org.martlet.clusterclient.fragment.SimulatedDevices.Fault;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Chunk;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ErasureTimes;

@Tag("slow")
class FragmentUploadTest {
  private static final Scheme SCHEME = new Scheme(4, 2);
  private static final byte[] BYTES = FragmentsSimTest.content(12 * SCHEME.stripeSize() + 5);
  private SimulatedDevices devices = new SimulatedDevices(SCHEME, 8, 8, 1);

  @Test
  void eachPrimaryGetsItsFragmentWithinTheMemoryThatWasAnnounced() throws Exception {
    devices.run(
        () -> {
          CodedBody body = devices.write(BYTES).orElseThrow();
          assertThat(body.crc32c()).isEqualTo(SimulatedDevices.crc(BYTES, 0, BYTES.length));
          for (int i = 0; i < 6; i++) {
            assertThat(devices.get(i).fragments).containsOnlyKeys(i);
          }
          assertThat(devices.get(3).fragments.get(3)).endsWith(0, 0);
          assertThat(devices.mostMemory)
              .isLessThan(devices.prepare(-1).memory(2 * Scheme.UNIT) + 100_000);
          assertThat(devices.counts.of(Event.WRITE_COMPLETE)).isOne();
          assertThat(devices.requests("POST missed")).isZero();
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"DOWN", "BUSY", "HUNG"})
  void aHandoffStandsInAndTheRepairHearsOfIt(Fault fault) throws Exception {
    devices.run(
        () -> {
          devices.get(2).fault = fault;
          assertThat(devices.timeOf(() -> assertThat(devices.write(BYTES)).isPresent()))
              .isLessThan(Duration.ofSeconds(1));
          assertThat(devices.all.subList(6, 8)).anyMatch(one -> one.fragments.containsKey(2));
          devices.time.sleep(Duration.ofSeconds(11));
          assertThat(devices.hinted).containsExactly(2);
          assertThat(devices.timeOf(() -> assertThat(devices.write(BYTES)).isPresent()))
              .isLessThan(Duration.ofMillis(50));

          devices.get(2).fault = Fault.NONE;
          devices.write(BYTES);
          assertThat(devices.get(2).fragments).containsOnlyKeys(2);
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"BREAKS", "STALLS", "TRICKLES"})
  void itGoesOnWithoutADeviceThatItDoesNotNeed(Fault fault) throws Exception {
    devices.run(
        () -> {
          devices.get(1).fails(fault, 100_000);
          assertThat(devices.timeOf(() -> assertThat(devices.write(BYTES)).isPresent()))
              .isLessThan(Duration.ofSeconds(4));
          devices.time.sleep(Duration.ofSeconds(1));
          assertThat(devices.hinted).containsExactly(1);
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"BREAKS", "STALLS"})
  void itFailsAndStoresNothingIfFewerThanKDevicesAreLeft(Fault fault) throws Exception {
    devices.run(
        () -> {
          devices.get(1).fails(fault, 100_000);
          devices.get(2).fails(fault, 200_000);
          devices.get(5).fails(fault, 300_000);
          assertThat(devices.write(BYTES)).isEmpty();
          devices.time.sleep(Duration.ofSeconds(1));
          assertThat(devices.all).allMatch(one -> one.fragments.isEmpty());
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"BREAKS", "STALLS"})
  void withOnlyKDevicesLeftHandoffsGetTheMissingFragments(Fault fault) throws Exception {
    devices.run(
        () -> {
          devices.get(1).dies(fault, 100_000);
          devices.get(5).dies(fault, 300_000);
          assertThat(devices.write(BYTES)).isPresent();
          assertThat(devices.all.subList(6, 8)).anyMatch(one -> !one.fragments.isEmpty());
          assertThat(devices.all).allMatch(one -> one.fragments.size() <= 1);
          devices.time.sleep(Duration.ofSeconds(11));
          assertThat(devices.hinted).containsExactly(1, 5);
        });
  }

  @ParameterizedTest
  @CsvSource({"BREAKS, 100000", "STALLS, 100000", "BREAKS, 786434", "STALLS, 786434"})
  void ifOneOfThreeMachinesDiesBothOthersGetItsFragments(Fault fault, int offset) throws Exception {
    devices = new SimulatedDevices(SCHEME, 6, 3, 1);
    devices.run(
        () -> {
          devices.get(0).dies(fault, offset);
          devices.get(3).dies(fault, offset);
          assertThat(devices.timeOf(() -> assertThat(devices.write(BYTES)).isPresent()))
              .isLessThan(Duration.ofSeconds(12));
          assertThat(devices.indexesOn(1, 4)).containsExactlyInAnyOrder(0, 1, 3, 4);
          assertThat(devices.indexesOn(2, 5)).containsExactlyInAnyOrder(0, 2, 3, 5);
          assertThat(devices.all).allMatch(one -> one.fragments.size() <= 2);
          assertThat(devices.counts.of(Event.WRITE_FAILED)).isZero();
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"BREAKS", "STALLS"})
  void aFurtherPassWaitsForBusyMachines(Fault fault) throws Exception {
    for (int sending : List.of(0, 60, 150, 600)) {
      for (int consenting : List.of(0, 150, 700, 3000)) {
        devices = new SimulatedDevices(SCHEME, 6, 3, 1);
        devices.run(
            () -> {
              devices.get(0).dies(fault, 100_000);
              devices.get(3).dies(fault, 100_000);
              try (FragmentUpload upload = devices.prepare(BYTES.length)) {
                assertThat(SimulatedDevices.open(upload)).isTrue();
                assertThat(upload.write(Chunk.of(BYTES))).isTrue();
                devices.sending = Duration.ofMillis(sending);
                devices.consenting = Duration.ofMillis(consenting);
                assertThat(upload.finish(devices.reader))
                    .as("%d ms to send, %d ms to consent", sending, consenting)
                    .isPresent();
              }
            });
      }
    }
  }

  @Test
  void ifOneOfSixDisksDiesItsNeighbourGetsItsFragment() throws Exception {
    devices = new SimulatedDevices(SCHEME, 6, 3, 1);
    devices.run(
        () -> {
          devices.get(0).dies(Fault.BREAKS, 100_000);
          assertThat(devices.write(BYTES)).isPresent();
          assertThat(devices.get(3).fragments).containsOnlyKeys(0, 3);
          assertThat(devices.indexesOn(1, 2, 4, 5)).hasSize(4);
        });
  }

  @Test
  void aPrimaryThatIsBackGetsItsOwnFragment() throws Exception {
    devices = new SimulatedDevices(SCHEME, 6, 3, 1);
    devices.get(0).fails(Fault.BREAKS, 0);
    devices.time.after(Duration.ofMillis(5), () -> devices.get(0).fault = Fault.NONE);
    devices.run(
        () -> {
          assertThat(devices.write(BYTES)).isPresent();
          assertThat(devices.all).allMatch(one -> one.fragments.size() == 1);
          assertThat(devices.counts.of(Event.WRITE_COMPLETE)).isOne();
        });
  }

  @Test
  void itFailsIfNoDeviceTakesTheMissingFragments() throws Exception {
    devices = new SimulatedDevices(SCHEME, 6, 3, 1);
    devices.run(
        () -> {
          devices.all.forEach(one -> one.room = 1);
          devices.get(0).dies(Fault.BREAKS, 100_000);
          assertThat(devices.write(BYTES)).isEmpty();
          assertThat(devices.counts.of(Event.WRITE_FAILED)).isOne();
        });
  }

  @Test
  void theRecordOfABodyThatMustBeCompletedMayComeLater() throws Exception {
    devices = new SimulatedDevices(SCHEME, 6, 3, 1);
    devices.run(
        () -> {
          devices.get(0).dies(Fault.BREAKS, 100_000);
          assertThat(devices.write(BYTES).orElseThrow().commitBy())
              .isAfter(Instant.EPOCH.plus(ErasureTimes.DEFAULT.commitWindow()).plusSeconds(1));
        });
  }

  @Test
  void itWaitsForASlowDeviceThatItNeeds() throws Exception {
    devices = new SimulatedDevices(SCHEME, 6, 3, 1);
    devices.run(
        () -> {
          devices.get(1).fails(Fault.TRICKLES, 0);
          assertThat(devices.write(BYTES)).isPresent();
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"DOWN", "HUNG"})
  void itDoesNotBeginIfTheLossOfAMachineWouldLeaveFewerThanK(Fault fault) throws Exception {
    devices = new SimulatedDevices(SCHEME, 12, 3, 1);
    devices.run(
        () -> {
          for (int i = 0; i < 12; i += 3) {
            devices.get(i).fault = fault;
          }
          try (FragmentUpload upload = devices.prepare(-1)) {
            assertThat(SimulatedDevices.open(upload)).isFalse();
          }
          devices.time.sleep(Duration.ofSeconds(11));
          assertThat(devices.timeOf(() -> devices.write(BYTES))).isLessThan(Duration.ofMillis(300));
        });
  }

  @Test
  void aFailedDiskIsReplacedOnItsOwnMachineIfOthersHaveEnough() throws Exception {
    devices = new SimulatedDevices(SCHEME, 9, 3, 1);
    devices.run(
        () -> {
          for (int i = 0; i < 3; i++) {
            devices.get(i).fault = Fault.BUSY;
            assertThat(devices.write(BYTES)).isPresent();
            assertThat(devices.get(6 + i).fragments).containsOnlyKeys(i);
            devices.get(i).fault = Fault.NONE;
          }
        });
  }

  @ParameterizedTest
  @CsvSource({"2, true", "12, false"})
  void anUploadThatRingsHaveOvertakenSucceedsOnlyIfReadsFindIt(int shift, boolean succeeds)
      throws Exception {
    devices = new SimulatedDevices(SCHEME, 32, 32, 1);
    devices.time.after(
        Duration.ofMillis(1),
        () -> {
          devices.rings.replace(devices.ring(shift));
          devices.rings.settled(devices.rings.previous());
        });
    devices.run(() -> assertThat(devices.write(BYTES).isPresent()).isEqualTo(succeeds));
  }

  @ParameterizedTest
  @EnumSource(names = {"BREAKS", "STALLS"})
  void aFurtherPassThatFindsNoRoomNamesSpace(Fault fault) throws Exception {
    devices = new SimulatedDevices(SCHEME, 6, 3, 1);
    devices.run(
        () -> {
          devices.all.forEach(one -> one.room = 1);
          devices.get(0).dies(fault, 100_000);
          try (FragmentUpload upload = devices.prepare(BYTES.length)) {
            assertThat(SimulatedDevices.open(upload)).isTrue();
            assertThat(upload.write(Chunk.of(BYTES))).isTrue();
            assertThat(upload.lacksSpace()).isFalse();
            assertThat(upload.finish(devices.reader)).isEmpty();
            assertThat(upload.lacksSpace()).isTrue();
          }
        });
  }
}
