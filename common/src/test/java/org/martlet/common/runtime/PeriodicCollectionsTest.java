package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeriodicCollectionsTest {
  private final List<Boolean> switches = new ArrayList<>();
  private final PeriodicCollections collections = new PeriodicCollections(switches::add);

  @Test
  void theyEndWhenTheHeapHasCeasedToShrinkAndBeginAgainWhenItHasGrown() {
    collections.collected(false, 500);
    collections.collected(true, 500);
    collections.collected(true, 80);
    assertThat(switches).isEmpty();

    collections.collected(true, 80);
    collections.collected(false, 80);
    assertThat(switches).containsExactly(false);

    collections.collected(false, 300);
    collections.collected(true, 300);
    assertThat(switches).containsExactly(false, true);
  }
}
