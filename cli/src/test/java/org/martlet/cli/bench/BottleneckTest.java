package org.martlet.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.cli.bench.BenchReport.DiskRow;
import org.martlet.cli.bench.BenchReport.LinkRow;
import org.martlet.control.bench.DiskSpeed;
import org.martlet.control.bench.LinkSpeed;

class BottleneckTest {
  private static final long MIB = 1 << 20;
  private static final List<DiskRow> EVEN =
      List.of(
          disk("d1", true, 200, 200, 60),
          disk("d2", true, 180, 200, 60),
          disk("d3", true, 190, 200, 60));

  private static DiskRow disk(String name, boolean rotates, long writes, long reads, long syncs) {
    return new DiskRow(
        "a", name, rotates, false, new DiskSpeed(writes * MIB, Optional.of(reads * MIB), syncs));
  }

  private static List<LinkRow> links(long... rates) {
    return IntStream.range(0, rates.length)
        .mapToObj(i -> new LinkRow("m" + i, "next", new LinkSpeed(rates[i] * MIB, 100)))
        .toList();
  }

  private static String slowest(long uploads, List<LinkRow> links, DiskRow... more) {
    List<DiskRow> disks = Stream.concat(EVEN.stream(), Stream.of(more)).toList();
    return new Bottleneck(disks, links, 3).name(Optional.of(uploads * MIB)).orElseThrow();
  }

  @Test
  void theLowestLimitIsNamedIfUploadsComeNearIt() {
    assertThat(slowest(150, links(1000, 1000, 1000))).contains("the disks", "d2", "180");
    assertThat(slowest(45, links(110, 100, 110))).contains("the network", "m1", "50");
    assertThat(slowest(45, links())).contains("processors", "45", "180");
  }

  @Test
  void aPartFarBehindItsLikeComesFirst() {
    assertThat(slowest(1, links(), disk("d4", true, 19, 200, 60)))
        .contains("d4 of a writes at 10 %");
    assertThat(slowest(1, links(), disk("d4", true, 200, 20, 60))).contains("d4 of a reads");
    assertThat(slowest(1, links(), disk("d4", true, 200, 200, 6))).contains("d4 of a syncs");
    assertThat(slowest(1, links(1000, 110))).contains("from m1 to next sends at 11 %");
  }

  @Test
  void hardDisksAreNotComparedWithSsds() {
    DiskRow ssd = disk("s", false, 2000, 2000, 9000);
    assertThat(slowest(300, links(), ssd, ssd, ssd, ssd)).startsWith("the disks");
  }

  @Test
  void withoutHardwareNothingIsNamed() {
    assertThat(new Bottleneck(List.of(), List.of(), 3).name(Optional.of(MIB))).isEmpty();
  }
}
