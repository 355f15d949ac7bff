package org.martlet.cli.plan;

import com.google.common.primitives.Doubles;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;

/// What one way of storing gives.
///
/// @param scheme as asked for; whole copies for a replicated policy
/// @param replicas of records
record Estimate(Hardware hardware, Assumptions assumed, Scheme scheme, int replicas) {
  private static final double YEAR_SECONDS = 365.25 * 86_400;

  /// What the rebuild of a fragment takes besides its k reads.
  private static final int OTHER_REQUESTS = 4;

  /// How many disks, or else how many machines, may fail at once.
  record Tolerance(int disks, int machines) {}

  String name() {
    return scheme.isCopies()
        ? replicas + (replicas == 1 ? " replica" : " replicas")
        : scheme.toString();
  }

  /// Small bodies stay with their records.
  boolean isCoded() {
    return !scheme.isCopies()
        && assumed.objectSize()
            >= StoragePolicies.single(Consistency.STRONG)
                .byDefault()
                .withErasure(scheme)
                .replicateBelow();
  }

  private Scheme records() {
    return Scheme.copies(replicas);
  }

  private Scheme bodies() {
    return isCoded() ? scheme : records();
  }

  /// The bytes on disk for each byte of an object.
  double overhead() {
    return bodies().overhead()
        + (double) replicas * Assumptions.RECORD_BYTES / assumed.objectSize();
  }

  double usable() {
    return assumed.fill() * hardware.devices() * hardware.diskSize() / overhead();
  }

  /// With no data lost.
  Tolerance survives() {
    return tolerance(replicas - 1);
  }

  /// With every object readable, which needs a majority of its record.
  Tolerance serves() {
    return tolerance((replicas - 1) / 2);
  }

  /// The same with a dead disk, and any other machine away.
  boolean servesWithoutDiskAndMachine() {
    return Math.ceilDiv(replicas, hardware.machines()) < (replicas - 1) / 2
        && Math.ceilDiv(bodies().fragments(), hardware.machines()) < bodies().parity();
  }

  private Tolerance tolerance(int spareRecords) {
    return new Tolerance(
        Math.min(spareRecords, bodies().parity()),
        Math.min(
            hardware.machinesWithin(replicas, spareRecords),
            hardware.machinesWithin(bodies().fragments(), bodies().parity())));
  }

  /// For one disk. Its records are taken to come first.
  double repairSeconds() {
    return recordSeconds()
        + (isCoded() ? seconds(scheme, (double) assumed.objectSize() / scheme.data()) : 0);
  }

  private double recordSeconds() {
    return seconds(
        records(), Assumptions.RECORD_BYTES + (isCoded() ? 0.0 : (double) assumed.objectSize()));
  }

  /// Replicas are pushed, within the budgets of the machines that have them. A fragment is pulled
  /// from k others, within the budget of the machine that gets it.
  private double seconds(Scheme kept, double itemBytes) {
    double share = (double) kept.fragments() / hardware.devices();
    double items = usable() / assumed.objectSize() * share;
    double partitions = Math.max(1, hardware.partitions() * share);
    int takers = takers(kept);
    double disks =
        assumed.spreads() ? Math.clamp(takers * hardware.disks() - 1.0, 1, partitions) : 1;
    double receivers = Math.min(takers, disks);
    double budgets =
        kept.isCopies() ? Math.clamp(hardware.machines() - 1.0, 1, partitions) : receivers;
    Assumptions.Rates rates = assumed.rates();
    double bytesPerSecond =
        Doubles.min(
            disks * rates.disk(),
            budgets * rates.budget(),
            Math.max(1.0, hardware.devices() - 1) * rates.disk() / kept.data(),
            hardware.machines() == 1
                ? Double.POSITIVE_INFINITY
                : receivers * rates.network() / kept.data());
    double itemsPerSecond =
        Math.min(
            Math.min(disks, budgets) * Assumptions.ITEMS_PER_SECOND,
            budgets * rates.requests() / (kept.isCopies() ? 1 : kept.data() + OTHER_REQUESTS));
    return Math.max(items * itemBytes / bytesPerSecond, items / itemsPerSecond);
  }

  /// The machines that get the data of a removed disk. If all have equally many devices of each
  /// partition, it stays on its machine.
  private int takers(Scheme kept) {
    return kept.fragments() % hardware.machines() == 0 ? 1 : hardware.machines();
  }

  /// Whether the data of a removed disk is too much for the disks that get it.
  boolean overflows() {
    int disks = takers(bodies()) * hardware.disks();
    return assumed.spreads() && assumed.fill() * disks > disks - 1;
  }

  double yearlyLossOfBodies() {
    return chance(bodies(), repairSeconds());
  }

  double yearlyLossOfRecords() {
    return chance(records(), recordSeconds());
  }

  /// Without coding, both are the same event.
  double yearlyLoss() {
    double records = yearlyLossOfRecords();
    return isCoded() ? records + (1 - records) * yearlyLossOfBodies() : records;
  }

  private double chance(Scheme kept, double seconds) {
    double window = (assumed.reactionHours() * 3600 + seconds) / YEAR_SECONDS;
    return -Math.expm1(-hardware.lossesPerYear(kept, assumed.failures(), window));
  }
}
