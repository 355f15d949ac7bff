package org.martlet.cli.plan;

import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;

/// What one way of storing gives.
///
/// @param scheme as asked for; whole copies for a replicated policy
/// @param replicas of records
record Estimate(Hardware hardware, Assumptions assumed, Scheme scheme, int replicas) {
  private static final double YEAR_SECONDS = 365.25 * 86_400;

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
        records(),
        Math.max(Assumptions.RECORD_BYTES, isCoded() ? 0 : (double) assumed.objectSize()));
  }

  private double seconds(Scheme kept, double itemBytes) {
    double items = usable() / assumed.objectSize() * kept.fragments() / hardware.devices();
    return items
        / new RepairRate(hardware, assumed, new ItemCost(kept, itemBytes)).itemsPerSecond();
  }

  /// Whether the data of a removed disk is too much for the disks that get it.
  boolean overflows() {
    int disks = RepairRate.takers(hardware, bodies()) * hardware.disks();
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
