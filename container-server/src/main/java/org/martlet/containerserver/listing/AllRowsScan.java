package org.martlet.containerserver.listing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Comparators;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.RowPlace;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.VersionKey;

/// Lists the rows of all [RowPlace]s, in the order of their keys.
final class AllRowsScan implements RowScan<ListingRow> {

  private final ListingId id;
  private final ListingQuery query;
  private ListingScan.Position position;

  /// @param query only its limit, markers, prefix and policy count
  /// @param after the moment of the previous page's last row; empty to skip the marker's name
  AllRowsScan(ListingId id, ListingQuery query, Optional<Timestamp> after) {
    this.id = id;
    this.query = query;
    String start =
        after
            .map(moment -> VersionKey.of(query.marker(), moment) + '\0')
            .orElse(query.marker() + '\1');
    this.position =
        new ListingScan.Position(
            Comparators.max(start, query.prefix(), RowNames::compare).getBytes(UTF_8),
            0,
            query.limit() == 0);
  }

  @Override
  public RowSpan span(Optional<Listed<ListingRow>> last) {
    return PageSpan.of(
        query,
        query.prefix(),
        position.found() == query.limit() ? last : Optional.empty(),
        ListingRow::name);
  }

  @Override
  public ListingScan.Position position() {
    return position;
  }

  @Override
  public void goTo(ListingScan.Position before) {
    position = before;
  }

  @Override
  public List<Listed<ListingRow>> next(KeyValueReader stored, int bytes) throws KeyValueFault {
    if (position.ended()) {
      return List.of();
    }
    List<KeyValueCursor> opened = new ArrayList<>();
    Queue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::key, RowNames::compare));
    try {
      for (RowPlace place : RowPlace.values()) {
        byte[] first = ListingKeys.row(id, place, query.prefix().getBytes(UTF_8));
        KeyValueCursor cursor =
            stored.cursor(ListingKeys.ROWS, KeyRange.of(first, KeyRange.successor(first)));
        opened.add(cursor);
        if (cursor.seek(ListingKeys.row(id, place, requireNonNull(position.next())))) {
          heads.add(Head.of(cursor));
        }
      }
      return merge(heads, Math.max(1, bytes));
    } finally {
      opened.forEach(KeyValueCursor::close);
    }
  }

  private List<Listed<ListingRow>> merge(Queue<Head> heads, int bytes) throws KeyValueFault {
    List<Listed<ListingRow>> page = new ArrayList<>();
    int found = position.found();
    long left = bytes;
    while (found < query.limit() && !heads.isEmpty() && !isPast(heads.element().key)) {
      Head head = heads.remove();
      if (left <= 0) {
        position = new ListingScan.Position(head.key.getBytes(UTF_8), found, false);
        return page;
      }
      ListingRow row = RowType.OBJECTS.decode(head.key, head.cursor.value());
      if (query.policy().orElse(row.policy()) == row.policy()) {
        page.add(new Listed.Item<>(row));
        found++;
        left -= 200 + head.key.length();
      }
      if (head.cursor.next()) {
        heads.add(Head.of(head.cursor));
      }
    }
    position = new ListingScan.Position(null, found, true);
    return page;
  }

  private boolean isPast(String key) {
    return !query.endMarker().isEmpty() && RowNames.compare(key, query.endMarker()) >= 0;
  }

  private record Head(String key, KeyValueCursor cursor) {
    static Head of(KeyValueCursor cursor) {
      return new Head(ListingKeys.rowName(cursor.key()), cursor);
    }
  }
}
