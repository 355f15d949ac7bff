package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;

class RowFeedsTest {
  /// Each word is a machine's letter and a disk's digit.
  private static List<RingDevice> devices(String words, int port) {
    return Stream.of(words.split(" "))
        .map(
            word ->
                RingDevice.of(
                    new DeviceId(0), 1, 1, word.substring(0, 1), port, word.substring(1), 1))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "a1 b1 c1, d1 e1 f1, 012",
    "a1 b1 c1, c1 a1 b1, 120",
    "a1 b1 c1, c1 d1 a1, 210",
    "a1 a2 b1, b2 a2 a3, 210",
    "a1 b1 c1, c1, 120",
    "a1, b1 a1 c1, 0"
  })
  void aRowStaysOnItsDeviceOrElseItsMachineAndEachReplicaGetsOne(
      String objects, String listings, String expected) {
    RowFeeds feeds = RowFeeds.between(devices(objects, 6200), devices(listings, 6201));
    assertThat(
            IntStream.range(0, expected.length())
                .mapToObj(copy -> "" + feeds.of(copy))
                .collect(Collectors.joining()))
        .isEqualTo(expected);
  }
}
