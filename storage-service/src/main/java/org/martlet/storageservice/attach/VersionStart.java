package org.martlet.storageservice.attach;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.StandIns;

/// Where a listing goes on within the versions of one name.
///
/// @param known the state of the name for which these places hold
/// @param here the version marker for this cluster; empty to skip the name
/// @param there the source's next versions of the name
record VersionStart(KnownName known, String here, VersionPage there) {
  /// @param marker an id of either side. The S3 API adds one to its offset for the place just
  ///     before it
  static VersionStart of(MergedListing listing, String name, String marker)
      throws InterruptedException {
    Sides sides = listing.sides();
    VersionId id = VersionId.parse(marker);
    if (!id.isNull() && id.moment().ticks() == 0) {
      return new VersionStart(KnownName.of(name), "", rest(name, List.of(), Optional.empty()));
    }
    KnownName known =
        sides.known(ListingPart.first(1).withPrefix(name)).stream()
            .filter(one -> one.name().equals(name))
            .findFirst()
            .orElse(KnownName.of(name));
    VersionPage first = sides.versionsOf(name, VersionMarker.START);
    for (VersionPage page = first;
        !(id.isNull() && known.ownNull());
        page = sides.versionsOf(name, page.next().orElseThrow())) {
      List<ListedVersion> versions = page.versions();
      for (int i = 0; i < versions.size(); i++) {
        VersionId standIn = StandIns.of(versions.get(i));
        boolean isBefore = justBefore(standIn).equals(id);
        if (isBefore || Row.isMarkerOf(marker, standIn.toString())) {
          String here =
              known.settled()
                  ? sides
                      .locate(versions.get(i))
                      .map(copy -> (isBefore ? justBefore(copy) : copy).toString())
                      .orElse(marker)
                  : "";
          return new VersionStart(
              known,
              here,
              rest(name, versions.subList(isBefore ? i : i + 1, versions.size()), page.next()));
        }
      }
      if (page.next().isEmpty()) {
        break;
      }
      listing.mustBeInTime();
    }
    return new VersionStart(known, marker, rest(name, first.versions(), first.next()));
  }

  private static VersionId justBefore(VersionId version) {
    return new VersionId(new Timestamp(version.moment().ticks(), version.moment().offset() + 1));
  }

  private static VersionPage rest(
      String name, List<ListedVersion> versions, Optional<VersionMarker> next) {
    return new VersionPage(
        versions, List.of(), Optional.of(next.orElse(VersionMarker.after(name))));
  }
}
