package org.martlet.control.layout;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.martlet.common.http.Endpoint;

/// Records for tests.
public final class Layouts {
  static final long TERABYTE = 1_000_000_000_000L;
  static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private Layouts() {}

  /// `10.0.0.NUMBER`, with disks `d1`, `d2`… of so many terabytes.
  static Member machine(int number, String zone, int... sizes) {
    List<Disk> disks =
        IntStream.range(0, sizes.length)
            .mapToObj(i -> Disk.of("d" + (i + 1), sizes[i] * TERABYTE))
            .toList();
    String address = "10.0.0." + number;
    return Member.of(address, Ports.USUAL, Optional.of(new Endpoint(address, 8080)), zone, disks);
  }

  /// Few partitions make a test quick.
  public static Layout first(Member member, int partPower) {
    return Layout.first(member, partPower);
  }

  static Endpoint at(int number) {
    return new Endpoint("10.0.0." + number, 6200);
  }

  /// So many machines with one disk, and nothing pending.
  static Layout of(int machines) {
    Layout layout = Layout.first(machine(1, "", 1));
    for (int number = 2; number <= machines; number++) {
      layout = layout.with(machine(number, "", 1));
    }
    return applied(layout);
  }

  static Layout applied(Layout layout) {
    List<Layout> steps = Steps.all(layout, NOW);
    return steps.isEmpty() ? layout : steps.getLast();
  }

  static LayoutRing objects(Layout layout) {
    return layout.ring(Layout.OBJECT).orElseThrow();
  }

  /// A cluster of one with so few partitions that a pass of replication costs next to nothing.
  public static Layout coarse(Member first) {
    return Layout.first(first, 4);
  }
}
