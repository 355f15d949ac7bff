package org.martlet.containerserver.listing.row;

import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RowLimits;
import org.martlet.common.protocol.ContainerStat;
import org.martlet.common.protocol.ListingRow;

/// The requirements for entries of updates, besides their form.
public final class EntryChecks {
  private EntryChecks() {}

  /// @throws IllegalArgumentException if the row cannot be stored
  public static void check(ObjectPath container, ListingRow row) {
    RowLimits.check(container, row.name(), row.etag(), row.contentType());
  }

  /// @throws IllegalArgumentException if the statistics cannot be stored
  public static void check(ObjectPath account, ContainerStat stat) {
    RowLimits.checkNames(account);
    RowLimits.checkName(stat.name());
    if (stat.name().indexOf('/') >= 0) {
      throw new IllegalArgumentException("a container's name holds a slash");
    }
    boolean negative =
        stat.usage().entrySet().stream()
            .anyMatch(
                entry ->
                    entry.getKey() < 0
                        || entry.getValue().objects() < 0
                        || entry.getValue().bytes() < 0);
    if (negative) {
      throw new IllegalArgumentException("a count is negative");
    }
  }

  /// Settings of any length pass: a replica must take what another one has stored.
  ///
  /// @throws IllegalArgumentException if the listing's own state cannot be stored
  public static void check(ListingInfo info) {
    RowLimits.checkNames(info.path());
  }
}
