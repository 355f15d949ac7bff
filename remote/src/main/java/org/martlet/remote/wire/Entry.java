package org.martlet.remote.wire;

import java.util.Comparator;
import java.util.Optional;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.VersionMarker;

/// A line of a listing.
///
/// @param version empty for a common prefix
public record Entry(String name, Optional<ListedVersion> version) {
  public static final Comparator<Entry> BY_NAME =
      Comparator.comparing(Entry::name, RowNames::compare);

  public static Entry of(ListedVersion version) {
    return new Entry(version.name(), Optional.of(version));
  }

  public static Entry prefix(String name) {
    return new Entry(name, Optional.empty());
  }

  public VersionMarker marker() {
    return new VersionMarker(name, version.flatMap(ListedVersion::id));
  }

  public Entry noncurrent() {
    return new Entry(name, version.map(one -> one.as(one.id(), false)));
  }
}
