package org.martlet.jobs.imports;

import org.martlet.common.replication.RowNames;

/// A place between two names of an import.
///
/// @param bucket `ACCOUNT/BUCKET` here
/// @param name the one before it; empty at the start of the bucket
record Position(String bucket, String name) {
  static final Position START = new Position("", "");

  boolean isAfter(Position other) {
    return (bucket.equals(other.bucket)
            ? RowNames.compare(name, other.name)
            : RowNames.compare(bucket, other.bucket))
        > 0;
  }
}
