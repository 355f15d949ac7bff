package org.martlet.launcher.store.remedies;

import java.nio.file.Path;
import java.util.List;
import org.martlet.launcher.store.world.Site;

/// The sites of a cell, and which of their disks are hit. Each site is one machine, whose home lies
/// on its first disk.
enum Topology {
  ONE_DISK("disks=1x1"),
  ONE_OF_THREE("disks=1x3 erasure=2+1"),
  ALL_OF_THREE("disks=1x3 erasure=2+1"),

  /// The only disk of a site that replicates its buckets to a second site.
  SOURCE("disks=1x1 second-site=yes"),

  /// The only disk of that second site.
  DESTINATION("disks=1x1 second-site=yes");

  /// The first line of a script of the whole store's test.
  final String shape;

  Topology(String shape) {
    this.shape = shape;
  }

  boolean hasThreeDisks() {
    return this == ONE_OF_THREE || this == ALL_OF_THREE;
  }

  boolean hasSecondSite() {
    return this == SOURCE || this == DESTINATION;
  }

  List<Path> hitDisks(Site site) {
    return this == ALL_OF_THREE ? site.first().disks : site.first().disks.subList(0, 1);
  }
}
