package org.martlet.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StripesTest {
  private static final Scheme SCHEME = new Scheme(4, 2);

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 262_143, 262_144, 262_145, 600_001})
  void agreesWithDealingOutTheBytesOneByOne(int size) {
    Stripes stripes = new Stripes(SCHEME, size);
    int[][] fragments = deal(size);
    assertThat(stripes.fragmentLength()).isEqualTo(fragments[0].length);
    Random random = new Random(size);
    for (int round = 0; round < 200; round++) {
      int from = random.nextInt(size);
      int to = round % 4 == 0 ? size : random.nextInt(from, size) + 1;
      Stripes.Piece piece = stripes.piece(from, to);
      assertThat(fragments[piece.index()][(int) piece.fragmentOffset() + piece.length() - 1])
          .isEqualTo(from + piece.length() - 1)
          .isLessThan(to);
      Stripes.Span units = stripes.units(from, to);
      for (int index = 0; index < 4; index++) {
        Stripes.Span span = stripes.span(index, from, to);
        assertThat(span)
            .isEqualTo(
                new Stripes.Span(below(fragments[index], from), below(fragments[index], to)));
        assertThat(
                List.of(units.from(), span.from(), span.to(), units.to(), stripes.fragmentLength()))
            .isSorted();
      }
    }
  }

  @Test
  void countsBeyondFourGibibytes() {
    long size = (1L << 40) + 7;
    assertThat(new Stripes(SCHEME, size).piece(size - 1, size))
        .isEqualTo(new Stripes.Piece(1 << 22, 3, 0, 1));
  }

  /// For each byte of each data fragment, its offset in the body.
  private static int[][] deal(int size) {
    List<IntStream.Builder> fragments = Stream.generate(IntStream::builder).limit(4).toList();
    for (int next = 0; next < size; ) {
      int unit = Math.min(65_536, (size - next + 3) / 4);
      for (int i = 0; i < 4 * unit; i++) {
        fragments.get(i / unit).add(next++);
      }
    }
    return fragments.stream().map(offsets -> offsets.build().toArray()).toArray(int[][]::new);
  }

  private static int below(int[] offsets, int offset) {
    int found = Arrays.binarySearch(offsets, offset);
    return found < 0 ? ~found : found;
  }
}
