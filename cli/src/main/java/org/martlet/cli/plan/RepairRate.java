package org.martlet.cli.plan;

import com.google.common.primitives.Doubles;
import org.martlet.common.erasure.Scheme;

/// How many replicas or fragments of one failed disk come back in a second, without clients.
///
/// Replicas are pushed by the machines that have them. A fragment is pulled from k others, by the
/// machine that gets it.
record RepairRate(Hardware hardware, Assumptions assumed, ItemCost cost) {
  /// The default `concurrency`: so many disks of a machine push at once, and twice as many pages of
  /// fragments are under way.
  private static final int CONCURRENCY = 4;

  /// A page waits for its slowest source, so only this share of its sources works at a time.
  private static final double SOURCES_AT_WORK = 0.3;

  /// The share of a pass that is left for transfers; the rest finds what is missing.
  private static final double TRANSFERS = 1 / 1.2;

  /// The machines that get the data of a removed disk. If all have equally many devices of each
  /// partition, it stays on its machine.
  static int takers(Hardware hardware, Scheme kept) {
    return kept.fragments() % hardware.machines() == 0 ? 1 : hardware.machines();
  }

  double itemsPerSecond() {
    Assumptions.Rates rates = assumed.rates();
    double network =
        hardware.machines() == 1
            ? Double.POSITIVE_INFINITY
            : receivers() * rates.network() / (kept().data() * cost.bytes());
    double unlimited =
        Doubles.min(
            targets() / seconds(cost.writeSeeks()),
            busySources() / (kept().data() * seconds(cost.readSeeks())),
            network,
            receivers() * Assumptions.ITEMS_PER_SECOND);
    return Doubles.min(
        TRANSFERS * unlimited,
        within(rates.budget(), cost.bytes()),
        within(rates.requests(), cost.requests(sources())));
  }

  private Scheme kept() {
    return cost.kept();
  }

  /// Of one disk, for one item.
  private double seconds(double seeks) {
    return seeks * assumed.rates().seekSeconds() + cost.bytes() / assumed.rates().disk();
  }

  /// @param limit of each machine; 0 for none
  private double within(long limit, double forItem) {
    double machines =
        kept().isCopies() ? Math.clamp(hardware.machines() - 1.0, 1, partitions()) : receivers();
    return limit == 0 ? Double.POSITIVE_INFINITY : machines * limit / forItem;
  }

  /// Of the failed disk.
  private double partitions() {
    return Math.max(1, hardware.partitions() * kept().fragments() / hardware.devices());
  }

  /// The disks that get the data.
  private double targets() {
    return assumed.spreads()
        ? Math.clamp(takers(hardware, kept()) * hardware.disks() - 1.0, 1, partitions())
        : 1;
  }

  private double receivers() {
    return Math.min(takers(hardware, kept()), targets());
  }

  /// The disks that share a partition with the failed one. The ring avoids its own machine.
  private double sources() {
    boolean isAvoided = hardware.machines() >= kept().fragments();
    int others = hardware.devices() - (isAvoided ? hardware.disks() : 1);
    return Math.max(1, Math.min(others, partitions() * (kept().fragments() - 1)));
  }

  /// How many of them read at a time. Pages that want the same disk wait for each other.
  double busySources() {
    double sources = sources();
    if (kept().isCopies()) {
      return Math.min(sources, CONCURRENCY * Math.max(1.0, hardware.machines() - 1));
    }
    double wanted =
        receivers() * 2 * CONCURRENCY * SOURCES_AT_WORK * cost.sourcesAtOnce(Double.MAX_VALUE);
    return sources * wanted / (sources + wanted);
  }
}
