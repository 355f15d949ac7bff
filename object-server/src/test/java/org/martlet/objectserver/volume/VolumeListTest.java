package org.martlet.objectserver.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class VolumeListTest {
  @Test
  void itIsASortedMapWhoseSealedPartNeverChangesOnceItIsGiven() {
    Random random = new Random(1);
    VolumeList list = new VolumeList();
    TreeMap<Integer, Long> model = new TreeMap<>();
    for (int step = 0; step < 800; step++) {
      SortedMap<Integer, Long> given = list.sealed();
      SortedMap<Integer, Long> expected = new TreeMap<>(model.headMap(last(model)));
      int number = random.nextBoolean() ? last(model) + random.nextInt(2) : random.nextInt(200);
      if (random.nextInt(3) == 0) {
        list.remove(number);
        model.remove(number);
      } else {
        list.put(new KnownVolume(number, -step, step));
        model.put(number, (long) step);
        assertThat(list.get(number)).isEqualTo(new KnownVolume(number, -step, step));
      }

      int some = random.nextInt(200);
      assertThat(expected.equals(given) && given.equals(expected)).isTrue();
      assertThat(given.headMap(some).equals(expected.headMap(some))).isTrue();
      assertThat(given.tailMap(some).equals(expected.tailMap(some))).isTrue();
      assertThat(last(given)).isEqualTo(last(expected));
      Integer ceiling = model.ceilingKey(some);
      assertThat(list.ceiling(some).orElse(-1)).isEqualTo(ceiling == null ? -1 : ceiling);
    }
  }

  private static int last(SortedMap<Integer, Long> map) {
    return map.isEmpty() ? 0 : map.lastKey();
  }
}
