package org.martlet.common.protocol;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RecordName;

/// What a device tells of a record to those who check or rebuild listings.
///
/// @param due whether the device has yet to deliver the row
/// @param coded see [CodedBody#text]
public record RecordHead(
    RecordName record,
    String account,
    String container,
    ListingRow row,
    boolean due,
    boolean manifest,
    Optional<String> coded) {
  /// The most heads that one request asks for.
  public static final int MAX_ASKED = 100;

  /// @param heads without those of records that are missing or damaged, or have no row
  public record Answer(List<RecordHead> heads) {}

  public ObjectPath path() {
    return ObjectPath.object(account, container, row.name());
  }

  public ObjectPath listing() {
    return ObjectPath.container(account, container);
  }

  public VersionId version() {
    return new VersionId(record.moment());
  }

  public UpdateBatch.RowUpdate update() {
    return new UpdateBatch.RowUpdate(listing(), List.of(row));
  }
}
