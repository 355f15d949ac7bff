package org.martlet.common.disk;

/// What a disk is slow at.
public enum DiskKind {
  /// A seek or a flush costs as much as a MiB or two of data.
  HDD,
  /// Only bytes cost time. A disk of which nothing is known counts as this.
  SSD
}
