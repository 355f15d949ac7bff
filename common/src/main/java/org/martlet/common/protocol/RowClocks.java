package org.martlet.common.protocol;

import org.martlet.common.model.Timestamp;

/// The clocks of any row of a container, also of one that no client's listing shows. The rows of a
/// name come in this order: the version `null`, the choice, and the other versions, newest first.
///
/// @param moment see [ListedVersion#moment]
/// @param data when the body or the marker was written, the version removed, or the choice made
/// @param chosen see [ListedVersion#chosen]
/// @param bytes as listings show them
public record RowClocks(
    String name,
    Kind kind,
    Timestamp moment,
    Timestamp data,
    Timestamp metadata,
    Timestamp chosen,
    long bytes) {

  /// The query parameter that asks for these.
  public static final String PARAMETER = "all_rows";

  /// The content type of their JSON array.
  public static final String TYPE = "application/x-martlet-row-clocks";

  public enum Kind {
    OBJECT,
    MARKER,
    TOMBSTONE,
    CHOICE
  }

  public static RowClocks of(ListingRow row, long bytes) {
    return new RowClocks(
        row.name(),
        kindOf(row),
        row.version().moment(),
        row.data(),
        row.metadata(),
        row.version().chosen(),
        bytes);
  }

  private static Kind kindOf(ListingRow row) {
    if (row.version().isChoice()) {
      return Kind.CHOICE;
    }
    if (!row.deleted()) {
      return Kind.OBJECT;
    }
    return row.version().marker() ? Kind.MARKER : Kind.TOMBSTONE;
  }

  /// Also the marker of the page that follows this row.
  public VersionId version() {
    return new VersionId(moment);
  }
}
