package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedPlacesTest {
  private final SharedPlaces places = new SharedPlaces(2, 1);

  private Optional<SharedPlaces.Place> take(String tenant) throws InterruptedException {
    return places.take(tenant, Duration.ZERO);
  }

  @Test
  void aGreedyTenantLeavesAPlaceForAnother() throws Exception {
    SharedPlaces.Place first = take("greedy").orElseThrow();
    assertThat(take("greedy")).isEmpty();
    SharedPlaces.Place second = take("modest").orElseThrow();
    assertThat(take("third")).isEmpty();

    first.close();
    second.close();
    assertThat(take("third")).isPresent();
    assertThat(take("greedy")).isPresent();
  }
}
