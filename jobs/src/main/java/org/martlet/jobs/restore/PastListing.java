package org.martlet.jobs.restore;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.VersionId;

/// A page of a bucket as it was at a time. It may be empty though more follow.
public record PastListing(List<String> folders, List<Entry> objects, Optional<String> next) {

  /// @param version empty if it was removed since; then there is no size or date
  /// @param current the id of the version that is current now; empty for no object
  public record Entry(
      String name, String version, long bytes, Optional<Instant> modified, String current) {

    static Entry of(NameState state) {
      Optional<RowClocks> row = state.then().object();
      return new Entry(
          state.name(),
          row.map(RowClocks::version).map(VersionId::toString).orElse(""),
          row.map(RowClocks::bytes).orElse(0L),
          row.map(RowClocks::data).map(Timestamp::toInstant),
          state.current());
    }
  }
}
