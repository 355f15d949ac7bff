package org.martlet.clusterclient.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.fragment.SimulatedDevices.Fault;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.ring.FailureDomain;

/// Each device is a machine, in one of three zones or regions.
class ZonedFragmentsTest {
  private static final byte[] BYTES = new byte[1_500_000];

  private SimulatedDevices devices;

  private void start(Scheme scheme, int count, FailureDomain kind) {
    devices = new SimulatedDevices(scheme, count, count, 1);
    devices.divideInto(kind);
    devices.isStrict = true;
  }

  private void assertAnyMayBeLost(int k) {
    for (int lost : List.of(0, 1, 2)) {
      int[] left = IntStream.range(0, devices.all.size()).filter(i -> i % 3 != lost).toArray();
      assertThat(Set.copyOf(devices.indexesOn(left))).hasSizeGreaterThanOrEqualTo(k);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ZONE", "REGION"})
  void sixPlusThreeNeedsAllNineUnlessTheClusterIsAnOlderOne(FailureDomain kind) throws Exception {
    start(new Scheme(6, 3), 9, kind);
    devices.get(4).fault = Fault.DOWN;
    devices.run(
        () -> {
          try (FragmentUpload upload = devices.prepare(BYTES.length)) {
            assertThat(SimulatedDevices.open(upload)).isFalse();
          }
          devices.isStrict = false;
          assertThat(devices.write(BYTES)).isPresent();
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"ZONE", "REGION"})
  void fivePlusFourHasOneToSpare(FailureDomain kind) throws Exception {
    start(new Scheme(5, 4), 9, kind);
    devices.get(4).fault = Fault.DOWN;
    devices.run(() -> assertThat(devices.write(BYTES)).isPresent());
    assertAnyMayBeLost(5);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, true", "2, true", "0, false", "1, false", "2, false"})
  void aHandoffOfTheSameZoneStandsIn(int down, boolean isStrict) throws Exception {
    start(new Scheme(4, 2), 12, FailureDomain.ZONE);
    devices.isStrict = isStrict;
    devices.get(down).fault = Fault.DOWN;
    devices.run(() -> assertThat(devices.write(BYTES)).isPresent());
    assertAnyMayBeLost(4);
  }

  @ParameterizedTest
  @EnumSource(names = {"ZONE", "REGION"})
  void anUploadThatLosesAThirdIsCompletedSoThatAnotherMayBeLost(FailureDomain kind)
      throws Exception {
    start(new Scheme(4, 2), 6, kind);
    devices.get(0).dies(Fault.BREAKS, 100_000);
    devices.get(3).dies(Fault.BREAKS, 100_000);
    devices.run(() -> assertThat(devices.write(BYTES)).isPresent());
    assertAnyMayBeLost(4);
  }

  @Test
  void aRingThatCannotLoseAZoneStillTakesFragments() throws Exception {
    start(new Scheme(8, 3), 11, FailureDomain.ZONE);
    devices.get(4).fault = Fault.DOWN;
    devices.run(() -> assertThat(devices.write(BYTES)).isPresent());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aWholeCopyIsReadInItsRegion(int region) throws Exception {
    start(Scheme.copies(3), 3, FailureDomain.REGION);
    devices.here = Optional.of(devices.rings.current().devices().get(region));
    devices.run(
        () -> assertThat(devices.read(devices.write(BYTES).orElseThrow())).hasSameSizeAs(BYTES));
    assertThat(devices.all).filteredOn(one -> one.sent > 0).containsExactly(devices.get(region));
  }
}
