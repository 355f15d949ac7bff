package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;

class NearReadsTest {
  private static final ObjectPath PATH = ObjectPath.object("a", "c", "o");
  private static final int READS = 300;

  private final Hedging hedging = new Hedging(Duration.ofMillis(10), Duration.ofMillis(50));

  private void read(FarDevices devices) throws InterruptedException {
    BackendRequest get = BackendRequest.read(true, new Headers(), PATH, 0, "tx");
    ObjectQuery query = new ObjectQuery(devices.cluster.place(PATH, 0), 0, get, hedging);
    devices.repeat(
        READS,
        () ->
            assertThat(devices.cluster.agreedReads().read(query, false).orElseThrow().status())
                .isEqualTo(404));
  }

  @Test
  void onlyStatesComeFromOtherRegionsAndNobodyIsLateForBeingFar() throws Exception {
    FarDevices devices = new FarDevices("", 1, 2, 3);
    read(devices);

    assertThat(devices.gets).containsExactly(READS, 0, 0);
    assertThat(devices.heads[1] + devices.heads[2]).isEqualTo(READS);
    assertThat(devices.heads[1]).isGreaterThan(devices.heads[2]);
    assertThat(hedging.delay()).isEqualTo(Duration.ofMillis(10));
  }

  @Test
  void withinARegionBodiesComeFromTheZone() throws Exception {
    FarDevices devices = new FarDevices("", 1, 1, 1);
    Arrays.fill(devices.millis, 2);
    read(devices);

    assertThat(devices.gets).containsExactly(READS, 0, 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aDeviceThatHangsIsAvoidedUntilItIsBack(int hung) throws Exception {
    FarDevices devices = new FarDevices("", 1, 2, 3);
    int usual = devices.millis[hung];
    devices.millis[hung] = 3_600_000;
    read(devices);
    assertThat(Duration.ofNanos(devices.time.nanos() / READS)).isLessThan(Duration.ofMillis(210));

    devices.millis[hung] = usual;
    devices.repeat(1, () -> devices.time.sleep(Duration.ofHours(2)));
    Arrays.fill(devices.gets, 0);
    read(devices);
    assertThat(devices.gets).containsExactly(READS, 0, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "'r2=5', 2",
    "'r1=200, r1z1 = 100', 1",
    "'r1z0=1,r2=2', 0",
    "'r9=1, r2z2=7, r1=8', 2"
  })
  void theLowestNumberOfTheReadAffinityWins(String affinity, int device) throws Exception {
    FarDevices devices = new FarDevices(affinity, 1, 1, 2);
    Arrays.fill(devices.millis, 2);
    read(devices);

    assertThat(devices.gets[device]).isEqualTo(READS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"r1", "z1=1", "west=1", "r1=1,", "r1=-1", "r1=99999999999", "r1=1 r2=2"})
  void aWrongAffinityIsRefused(String text) {
    assertThatThrownBy(() -> ReadAffinity.parse(text)).hasMessageStartingWith("read_affinity has");
  }

  @Test
  void aDamagedAffinityIsReadOrRefusedWithItsName() {
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      StringBuilder text = new StringBuilder("r1z1=100, r1=999999999");
      text.insert(random.nextInt(text.length()), "rz=, 9-\n٣".charAt(random.nextInt(9)));
      try {
        assertThat(ReadAffinity.parse(text.toString()).rules()).hasSize(2);
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageStartingWith("read_affinity has");
      }
    }
  }
}
