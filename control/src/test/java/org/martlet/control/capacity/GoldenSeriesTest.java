package org.martlet.control.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class GoldenSeriesTest {
  @Test
  void theFirstFormatIsStillReadAndWritten() throws IOException {
    byte[] golden = Resources.toByteArray(Resources.getResource("golden/capacity-1.txt"));

    Series series = Series.read(golden);

    assertThat(series.samples())
        .containsExactly(
            new Sample(1_893_456_000, 1000, 2400L, 12_000),
            new Sample(1_893_459_600, 1001, null, 8000));
    assertThat(series.write()).isEqualTo(golden);
  }
}
