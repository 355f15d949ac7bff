package org.martlet.containerserver.listing.replica;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.replication.ListingPart;
import org.martlet.containerserver.listing.ChangedRows;
import org.martlet.containerserver.listing.ListingChange;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.ListingTransaction;
import org.martlet.containerserver.listing.StoredRows;
import org.martlet.containerserver.listing.replica.ListingReplicas.Effect;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.RowType;

/// Merges a part of another replica's listing.
///
/// This does not refuse metadata beyond the limits. Each replica has checked them, and if one
/// refused the merged result, the replicas would never become equal. All replicas leave out old
/// removed entries by the same rule.
record PartMerge<R>(
    ListingId id,
    RowType<R> type,
    ListingInfo info,
    List<R> rows,
    boolean report,
    MetadataLimits limits)
    implements ListingChange<Boolean> {

  /// @throws IllegalArgumentException with a message for the sender, if a row cannot be stored
  static <R> PartMerge<R> of(
      ListingId id,
      RowType<R> type,
      ListingInfo info,
      List<ListingPart.Row> incoming,
      boolean report,
      MetadataLimits limits) {
    List<R> rows = new ArrayList<>(incoming.size());
    for (ListingPart.Row stored : incoming) {
      rows.add(decode(id, type, stored));
    }
    return new PartMerge<>(id, type, info, rows, report, limits);
  }

  private static <R> R decode(ListingId id, RowType<R> type, ListingPart.Row stored) {
    byte[] record = new byte[stored.record().remaining()];
    stored.record().get(record);
    try {
      R row = type.decode(stored.name(), record);
      type.check(id, row);
      return row;
    } catch (KeyValueFault e) {
      throw new IllegalArgumentException("a row cannot be read: " + e.getMessage(), e);
    }
  }

  Effect effect(KeyValueReader stored) throws KeyValueFault {
    @Nullable ListingInfo known = ListingState.read(stored, id).info();
    if (known == null) {
      return Effect.ADDS;
    }
    Effect effect = ListingInfo.merge(known, info).equals(known) ? Effect.NOTHING : Effect.SETTLES;
    for (R row : rows) {
      String name = type.name(row);
      StoredRows.Stored found = StoredRows.find(stored, id, name, true);
      if (found == null) {
        return Effect.ADDS;
      }
      R old = type.decode(name, found.value());
      R merged = type.merge(old, row);
      if (!merged.equals(old)) {
        if (type.isLive(merged)) {
          return Effect.ADDS;
        }
        effect = Effect.DELETES;
      }
    }
    return effect;
  }

  @Override
  public int cost() {
    return 1 + rows.size();
  }

  @Override
  public List<ChangedRows<?>> changedRows() {
    return List.of(
        new ChangedRows<>(id, rows, some -> new PartMerge<>(id, type, info, some, false, limits)));
  }

  @Override
  public void prefetch(ListingTransaction transaction) throws KeyValueFault {
    transaction.prefetch(id, type, rows);
  }

  @Override
  public Boolean apply(ListingTransaction transaction) throws KeyValueFault {
    @Nullable ListingInfo old = transaction.info(id);
    ListingInfo merged = old == null ? info : ListingInfo.merge(old, info);
    transaction.setInfo(id, merged.tidied(limits, transaction.now()));
    for (R row : rows) {
      transaction.merge(id, type, row);
    }
    if (report && id.kind() == ListingKind.CONTAINER) {
      transaction.touch(id);
    }
    return true;
  }
}
