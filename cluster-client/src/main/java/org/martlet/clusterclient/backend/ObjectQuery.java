package org.martlet.clusterclient.backend;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.replication.RecordRange;

/// One read of an object.
///
/// @param policy the storage policy's index
/// @param request the GET or HEAD
/// @param hedging when to ask one more device
public record ObjectQuery(
    Placement placement, int policy, BackendRequest request, Hedging hedging) {
  /// Empty for the current one.
  Optional<VersionId> version() {
    return BackendFields.version(request.headers());
  }

  /// The records that can make devices show these different states.
  List<RecordRange> decidingRecords(Collection<ShownState> states) {
    Optional<VersionId> named = version();
    if (named.isPresent()) {
      return List.of(RecordRange.of(name(named.get())));
    }
    Timestamp since =
        states.stream().map(ShownState::hidesBefore).reduce(Timestamp.ZERO, Timestamp::max);
    RecordRange newest =
        new RecordRange(
            name(VersionId.NULL), RecordRange.versionsSince(placement.hash(), since).until());
    List<RecordRange> ranges = new ArrayList<>(List.of(newest));
    // A version that is shown may be older if it was made current, or follow many tombstones.
    states.stream()
        .map(ShownState::version)
        .filter(version -> !version.isNull())
        .distinct()
        .forEach(version -> ranges.add(RecordRange.of(name(version))));
    return ranges;
  }

  private RecordName name(VersionId version) {
    return version.isNull()
        ? RecordName.of(placement.hash())
        : RecordName.version(placement.hash(), version.moment());
  }
}
