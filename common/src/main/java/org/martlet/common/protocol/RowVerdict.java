package org.martlet.common.protocol;

import java.util.List;

/// What a replica of a container knows of a row. The first constant that any replica tells counts.
public enum RowVerdict {
  /// The row is live, but the listing has a later deletion of its version, or later metadata.
  CHANGED_LATER,
  /// It has this row or a later one. For a deletion, no row will do, too.
  LISTED,
  /// The container is deleted, and the row would not bring it back.
  DELETED_CONTAINER,
  UNLISTED,
  /// The answer to a question without a row, if the container's settings are lost.
  CLOSED_CONTAINER,
  NO_CONTAINER;

  /// @param verdicts one for each update of the request
  public record Answer(List<RowVerdict> verdicts) {}
}
