package org.martlet.cli.plan;

import org.martlet.common.erasure.Scheme;

/// Equal machines with equal disks, and rings that spread each partition evenly over the machines.
///
/// @param disks of each machine
/// @param diskSize in bytes
record Hardware(int machines, int disks, long diskSize, int partPower) {
  int devices() {
    return machines * disks;
  }

  double partitions() {
    return Math.scalb(1.0, partPower);
  }

  /// How many machines may fail, whichever they are, so that a partition loses at most `spare` of
  /// its `width` devices.
  int machinesWithin(int width, int spare) {
    int lost = 0;
    for (int machine = 0; ; machine++) {
      lost += Math.ceilDiv(width - machine, machines);
      if (lost > spare) {
        return machine;
      }
    }
  }

  /// How often in a year some partition loses more devices than it can spare. It errs on the high
  /// side: a failure that completes two fatal sets counts twice.
  ///
  /// @param failures of one disk in a year
  /// @param window in years, from a disk's failure until its data is whole again
  double lossesPerYear(Scheme scheme, double failures, double window) {
    double down = failures * window / (1 + failures * window);
    int fatal = scheme.parity() + 1;
    double completing = fatalSets(scheme.fragments(), fatal) * fatal * Math.pow(down, fatal - 1);
    return Math.min(devices(), completing) * failures * (1 - down);
  }

  /// The expected number of different sets of `size` devices that share a partition.
  double fatalSets(int width, int size) {
    double possible = sets(size, Math.min(disks, Math.ceilDiv(width, machines)));
    double share = Math.min(1, choose(width, size) / possible);
    return possible * -Math.expm1(partitions() * Math.log1p(-share));
  }

  /// The number of sets of devices with at most so many on one machine.
  private double sets(int size, int onMachine) {
    double[] ways = new double[size + 1];
    ways[0] = 1;
    for (int machine = 0; machine < machines; machine++) {
      for (int total = size; total > 0; total--) {
        for (int here = 1; here <= Math.min(total, onMachine); here++) {
          ways[total] += ways[total - here] * choose(disks, here);
        }
      }
    }
    return ways[size];
  }

  private static double choose(int all, int some) {
    double ways = 1;
    for (int i = 0; i < some; i++) {
      ways = ways * (all - i) / (i + 1);
    }
    return ways;
  }
}
