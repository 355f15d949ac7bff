package org.martlet.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.erasure.Scheme;

class RepairRateTest {
  private static final Scheme SCHEME = new Scheme(8, 3);
  private static final int PAGES_UNDER_WAY = 8;
  private static final int FRAGMENTS_OF_PAGE = 32;
  private static final int PAGES = 1000;

  private final Random random = new Random(1);

  @ParameterizedTest
  @CsvSource({"1, 12, 11", "1, 24, 23", "11, 6, 60", "12, 24, 264", "50, 24, 1176"})
  void theSourcesAtWorkAreThoseOfASimulationOfPages(int machines, int disks, int sources) {
    var assumed =
        new Assumptions(0.8, 1 << 20, 0.02, 24, false, new Assumptions.Rates(0, 0, 1, 1, 8));
    var rate =
        new RepairRate(
            new Hardware(machines, disks, 1, 16), assumed, new ItemCost(SCHEME, 1 << 17));

    assertThat(rate.busySources() / simulated(sources)).isBetween(0.75, 1.15);
  }

  /// Each source serves one page after the other, and a read takes one unit of time. A window has
  /// 33 partitions, in groups of three unless all of them have few sources together.
  private double simulated(int sources) {
    int group = sources <= 32 ? 33 : 3;
    List<int[]> window = Stream.generate(() -> some(sources, 10)).limit(33).toList();
    PriorityQueue<Integer> pageEnds = new PriorityQueue<>(Collections.nCopies(PAGES_UNDER_WAY, 0));
    int[] freeAt = new int[sources];
    for (int page = 0; page < PAGES; page++) {
      int start = pageEnds.remove();
      int end = start;
      for (int fragment = 0; fragment < FRAGMENTS_OF_PAGE; fragment++) {
        int[] partition = window.get((page * group + random.nextInt(group)) % window.size());
        for (int row : some(partition.length, SCHEME.data())) {
          freeAt[partition[row]] = Math.max(freeAt[partition[row]], start) + 1;
          end = Math.max(end, freeAt[partition[row]]);
        }
      }
      // Its write takes as long as four reads.
      pageEnds.add(end + 4);
    }
    return (double) PAGES * FRAGMENTS_OF_PAGE * SCHEME.data() / Collections.max(pageEnds);
  }

  private int[] some(int of, int count) {
    return random.ints(0, of).distinct().limit(count).toArray();
  }
}
