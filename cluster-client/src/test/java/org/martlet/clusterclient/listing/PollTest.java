package org.martlet.clusterclient.listing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.FarDevices;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;

class PollTest {
  @Test
  void pagesComeFromTheRegionAndOneFarDigestIsAwaited() throws Exception {
    FarDevices devices = new FarDevices("", 1, 2, 3);
    ObjectPath path = new ObjectPath("a", "c", null);
    BackendRequest get = BackendRequest.of("GET", path, new Headers(), "tx");

    devices.repeat(
        100,
        () -> {
          try (Poll poll =
              new Poll(
                  devices.cluster.members(path),
                  get,
                  devices.cluster.listingHedging(),
                  new HashSet<>())) {
            assertThat(poll.confirm(poll.open(Duration.ofSeconds(10)).orElseThrow())).isTrue();
          }
        });

    assertThat(devices.gets).containsExactly(100, 0, 0);
    assertThat(IntStream.of(devices.heads).sum()).isEqualTo(100);
  }
}
