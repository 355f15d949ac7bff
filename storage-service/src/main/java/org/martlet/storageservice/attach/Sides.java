package org.martlet.storageservice.attach;

import java.util.List;
import java.util.Optional;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.ListingPart;

/// The two listings of an attached bucket: both of current objects, or both of versions.
interface Sides {
  RowForm form();

  VersionPage there(String prefix, String delimiter, VersionMarker after, int limit)
      throws InterruptedException;

  /// A page of one name's versions at the source.
  VersionPage versionsOf(String name, VersionMarker after) throws InterruptedException;

  /// @param after a version of the marker's name; empty for all of them
  List<Row> here(ListingPart part, String after) throws InterruptedException;

  /// @param from its marker is inclusive
  List<KnownName> known(ListingPart from) throws InterruptedException;

  /// See [NameCopy#locate].
  Optional<VersionId> locate(ListedVersion version) throws InterruptedException;
}
