package org.martlet.clusterclient.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.clusterclient.fragment.FragmentCounts.Event;
import org.martlet.clusterclient.fragment.SimulatedDevices.Fault;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.protocol.CodedBody;

@Tag("slow")
class FragmentsBodyTest {
  private static final Scheme SCHEME = new Scheme(4, 2);
  private static final byte[] BYTES = FragmentsSimTest.content(6 * SCHEME.stripeSize() + 5);
  private final SimulatedDevices devices = new SimulatedDevices(SCHEME, 20, 20, 1);
  private CodedBody body;

  @BeforeEach
  void write() throws Exception {
    devices.run(() -> body = devices.write(BYTES).orElseThrow());
  }

  @Test
  void aHealthyReadAsksKDevicesAndDecodesNothing() throws Exception {
    devices.run(
        () -> {
          readsAll();
          assertThat(devices.requests("GET fragment")).isEqualTo(4);
          assertThat(devices.buffers).isZero();
          assertThat(devices.counts.of(Event.READ_DIRECT)).isOne();
        });
  }

  @Test
  void aSmallRangeReadsOnlyItsBytesOfOneFragment() throws Exception {
    devices.run(
        () -> {
          assertThat(devices.read(devices.open(body, 70_000, 70_100), () -> {}))
              .isEqualTo(Arrays.copyOfRange(BYTES, 70_000, 70_100));
          assertThat(devices.requests("GET fragment")).isOne();
          assertThat(devices.get(1).sent).isEqualTo(100);
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"DOWN", "BUSY", "HUNG", "BREAKS", "STALLS", "TRICKLES", "ROTTEN"})
  void mDevicesMayFailAndAreNotTriedByEachRead(Fault fault) throws Exception {
    devices.run(
        () -> {
          devices.get(0).fails(fault, 100_000);
          devices.get(4).fails(fault, 200_000);
          assertThat(devices.timeOf(this::readsAll)).isLessThan(Duration.ofMillis(250));
          devices.time.sleep(Duration.ofMillis(10));
          long before = devices.requests("GET fragment");
          readsAll();
          assertThat(devices.requests("GET fragment") - before).isEqualTo(4);

          devices.get(0).fault = Fault.NONE;
          devices.time.sleep(Suspects.PAUSE);
          readsAll();
          readsAll();
          assertThat(devices.counts.of(Event.READ_DIRECT)).isEqualTo(2);
        });
  }

  @Test
  void tooFewFragmentsAreKnownBeforeTheFirstByte() throws Exception {
    devices.run(
        () -> {
          List.of(0, 4, 5).forEach(i -> devices.get(i).fragments.clear());
          assertThat(whole().begin()).isFalse();
          assertThat(devices.open(body, SCHEME.stripeSize() - 1, SCHEME.stripeSize() + 1).begin())
              .isFalse();
          assertThat(devices.read(devices.open(body, 70_000, 70_100), () -> {})).hasSize(100);
        });
  }

  @Test
  void aBodyWithAWrongChecksumDoesNotEnd() throws Exception {
    devices.run(
        () -> {
          devices.get(0).fault = Fault.DOWN;
          devices.get(4).fragments.get(4)[9] ^= 1;
          assertThat(devices.read(body).length).isLessThan(BYTES.length);
          assertThat(devices.counts.of(Event.READ_FAILED)).isOne();
        });
  }

  @Test
  void goodBlocksInTheWrongOrderDoNotEndTheBody() throws Exception {
    devices.run(
        () -> {
          byte[] first = devices.get(0).fragments.get(0);
          Bytes.rotate(first, Scheme.UNIT, 0, 2 * Scheme.UNIT);
          assertThat(devices.read(body).length).isLessThan(BYTES.length);
          assertThat(devices.counts.of(Event.READ_FAILED)).isOne();
        });
  }

  @Test
  void fragmentsAreFoundByThePreviousRing() throws Exception {
    devices.run(
        () -> {
          devices.rings.replace(devices.ring(10));
          readsAll();
        });
  }

  @Test
  void aHandoffIsFoundWhileThePrimaryHangs() throws Exception {
    devices.run(
        () -> {
          devices.get(0).fragments.clear();
          devices.get(0).fault = Fault.HUNG;
          body = devices.write(BYTES).orElseThrow();
          devices.get(4).fault = Fault.HUNG;
          devices.get(5).fault = Fault.HUNG;
          assertThat(devices.timeOf(this::readsAll)).isLessThan(Duration.ofMillis(500));
        });
  }

  @Test
  void fragmentsAreFoundWhileTheyAreHandedOver() throws Exception {
    devices.run(
        () -> {
          devices.rings.replace(devices.ring(10));
          for (int i = 0; i < 6; i++) {
            var former = devices.get(i);
            var primary = devices.get(10 + i);
            former.beforeLook =
                () -> {
                  primary.fragments.putAll(former.fragments);
                  former.fragments.clear();
                };
          }
          readsAll();
        });
  }

  @Test
  void devicesThatLosePatienceWithAClientAreAskedAgain() throws Exception {
    devices.run(
        () -> {
          devices.all.forEach(device -> device.patience = Duration.ofSeconds(1));
          assertThat(devices.read(whole(), () -> devices.time.sleep(Duration.ofMillis(500))))
              .isEqualTo(BYTES);
          assertThat(devices.counts.of(Event.READ_DIRECT)).isOne();
        });
  }

  @Test
  void aClientThatPausesKeepsAHoldButNoMemory() throws Exception {
    devices.run(
        () -> {
          byte[] read =
              devices.read(
                  whole(),
                  () -> {
                    devices.time.sleep(Duration.ofSeconds(5));
                    assertThat(devices.memory + devices.openBodies).isZero();
                  });
          assertThat(read).isEqualTo(BYTES);
          long holds = devices.requests("POST hold");
          assertThat(Collections.frequency(devices.get(5).requests, "POST hold")).isGreaterThan(5);
          devices.time.sleep(Duration.ofMinutes(5));
          assertThat(devices.requests("POST hold")).isEqualTo(holds);
        });
  }

  @Test
  void decodingWaitsForMemory() throws Exception {
    devices.run(
        () -> {
          devices.get(0).fault = Fault.DOWN;
          devices.hasMemory = false;
          devices.time.after(Duration.ofSeconds(1), () -> devices.hasMemory = true);
          readsAll();
        });
  }

  @Test
  void aReadThatHasBegunOutlastsAShortOutageOfAllDevices() throws Exception {
    devices.run(
        () -> {
          FragmentsBody whole = whole();
          whole.begin();
          devices.all.forEach(device -> device.fault = Fault.DOWN);
          devices.time.after(
              Duration.ofSeconds(3),
              () -> devices.all.forEach(device -> device.fault = Fault.NONE));
          assertThat(devices.read(whole, () -> {})).isEqualTo(BYTES);
        });
  }

  @Test
  void inACrowdDevicesOfThisProcessSendOneStripeAtATime() throws Exception {
    devices.run(
        () -> {
          List<FragmentsBody> crowd =
              Stream.generate(this::whole).limit(ReadMemory.LOCAL_STREAMS / 4).toList();
          for (FragmentsBody one : crowd) {
            one.begin();
          }
          devices.get(0).requests.clear();
          readsAll();
          assertThat(devices.get(0).requests).hasSize(7);

          crowd.forEach(Body::close);
          readsAll();
          assertThat(devices.get(0).requests).hasSize(8);
        });
  }

  @Test
  void anAccountBeyondItsShareReadsOneUnitAtATimeAndLeavesRoomForOthers() throws Exception {
    devices.areLocal = false;
    devices.run(
        () -> {
          List<FragmentsBody> crowd = Stream.generate(this::whole).limit(200).toList();
          for (FragmentsBody one : crowd.subList(1, 200)) {
            one.begin();
          }
          long memory = devices.memory;
          crowd.getFirst().begin();
          assertThat(devices.memory - memory).isEqualTo(Scheme.UNIT);

          long requests = devices.requests("GET fragment");
          Body other = devices.open(devices.neighbour(), body, 0, BYTES.length);
          assertThat(devices.read(other, () -> {})).isEqualTo(BYTES);
          assertThat(devices.requests("GET fragment") - requests).isEqualTo(4);

          devices.get(1).fault = Fault.DOWN;
          readsAll();
          crowd.forEach(Body::close);
          requests = devices.requests("GET fragment");
          readsAll();
          assertThat(devices.requests("GET fragment") - requests).isEqualTo(4);
        });
  }

  @Test
  void aClusterThatIsSlowAsAWholeIsNotSearchedOnceTheBudgetIsSpent() throws Exception {
    devices.run(
        () -> {
          devices.all.forEach(device -> device.fails(Fault.TRICKLES, 0));
          readsAll();
          readsAll();
          devices.time.sleep(Suspects.PAUSE);
          long before = devices.requests("GET body");

          FragmentsBody waiting = whole();
          waiting.next().thenAccept(Chunk::release);
          devices.time.sleep(Duration.ofMillis(900));
          waiting.close();
          assertThat(devices.requests("GET body")).isEqualTo(before);
        });
  }

  private FragmentsBody whole() {
    return devices.open(body, 0, BYTES.length);
  }

  private void readsAll() throws InterruptedException {
    assertThat(Arrays.mismatch(devices.read(body), BYTES)).isEqualTo(-1);
  }
}
