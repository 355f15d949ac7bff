package org.martlet.objectserver.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class UsedBytesTest {
  @Test
  void itIsAMapWithoutZeros() {
    Random random = new Random(1);
    UsedBytes used = new UsedBytes();
    Map<VolumeUse, Long> model = new HashMap<>();
    for (int step = 0; step < 2000; step++) {
      int volume = random.nextBoolean() ? random.nextInt(9) : Integer.MAX_VALUE - random.nextInt(9);
      VolumeUse use = new VolumeUse(volume, random.nextBoolean() ? -1 : random.nextInt(33));
      assertThat(used.get(use)).isEqualTo(model.getOrDefault(use, 0L));
      long bytes = random.nextInt(3);
      used.set(use, bytes);
      model.compute(use, (same, before) -> bytes == 0 ? null : bytes);

      assertThat(used.gone(volume, oldest -> oldest < volume))
          .isEqualTo(
              model.keySet().stream()
                  .filter(one -> one.volume() == volume && !one.isLive() && one.oldest() < volume)
                  .mapToLong(model::get)
                  .sum());
    }
    assertThat(used.volumes())
        .isEqualTo(model.keySet().stream().map(VolumeUse::volume).collect(Collectors.toSet()));
  }
}
