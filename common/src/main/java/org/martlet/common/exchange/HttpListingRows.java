package org.martlet.common.exchange;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.replication.ListingPart;
import org.martlet.common.replication.ListingSummary;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;

/// The rows of a device, over HTTP at the port of their service.
///
/// An answer may have only what was requested. Names out of the span, out of order or not in the
/// request are a fault of kind PROTOCOL.
///
/// - Source: docs/internals/protocol/replication.md.
public final class HttpListingRows implements ListingRows {
  private static final int MAX_ROWS_ANSWER = 16 << 20;

  private final DeviceCalls calls;
  private final String purpose;

  private HttpListingRows(DeviceCalls calls, String purpose) {
    this.calls = calls;
    this.purpose = purpose;
  }

  public static HttpListingRows forReplication(DeviceCalls calls) {
    return new HttpListingRows(calls, "");
  }

  /// For a client that waits: the requests do not queue behind those of replication.
  public static HttpListingRows forClient(DeviceCalls calls) {
    return new HttpListingRows(calls, "&client=true");
  }

  /// For a device that keeps a listing until a full primary has room.
  public static HttpListingRows forStandIn(DeviceCalls calls) {
    return new HttpListingRows(calls, "&stand_in=true");
  }

  private String path(String what, ObjectHash listing) {
    return "/replication/" + what + "?hash=" + listing + purpose;
  }

  private static String query(RowSpan span) {
    return "&after="
        + PercentCoding.encode(span.after())
        + "&to="
        + PercentCoding.encode(span.to());
  }

  @Override
  public Optional<Summary> summary(ObjectHash listing, RowSpan span) throws ReplicaFault {
    return calls.get(
        path("listing", listing) + query(span),
        ListingSummary.BYTES,
        answer ->
            answer.body().length == 0
                ? Optional.empty()
                : Optional.of(
                    new Summary(
                        ListingSummary.decode(answer.body()),
                        Timestamp.parse(
                            answer.headers().getOr(BackendHeaders.DELETE_TIMESTAMP, "0")),
                        "true".equals(answer.headers().get(BackendHeaders.ROW_BLOCKS)),
                        Past.of(answer.headers()))));
  }

  @Override
  public Optional<RowBlocks> blocks(ObjectHash listing, RowSpan span, int edge)
      throws ReplicaFault {
    String path = path("blocks", listing) + "&edge=" + edge + query(span);
    return calls.get(
        path,
        RowBlocks.MAX_BYTES,
        answer ->
            answer.body().length == 0
                ? Optional.empty()
                : Optional.of(RowBlocks.decode(answer.body(), span)));
  }

  @Override
  public Optional<RowDigest.Page> rows(ObjectHash listing, BitSet leaves, RowSpan span, int limit)
      throws ReplicaFault {
    byte[] bits = Arrays.copyOf(leaves.toByteArray(), ListingSummary.LEAVES / Byte.SIZE);
    String path =
        path("rows", listing)
            + "&leaves="
            + HexFormat.of().formatHex(bits)
            + query(span)
            + "&limit="
            + limit;
    return calls.get(path, MAX_ROWS_ANSWER, answer -> rows(answer, span.after()));
  }

  private static Optional<RowDigest.Page> rows(DeviceCalls.Answer answer, String after) {
    if (answer.body().length == 0) {
      return Optional.empty();
    }
    RowDigest.Page page = RowDigest.Page.decode(answer.body());
    boolean early =
        !page.rows().isEmpty() && RowNames.compare(page.rows().getFirst().name(), after) <= 0;
    boolean late =
        !page.isLast()
            && !page.rows().isEmpty()
            && RowNames.compare(page.rows().getLast().name(), page.lookedAt()) > 0;
    boolean standing = !page.isLast() && RowNames.compare(page.lookedAt(), after) <= 0;
    if (early || late || standing) {
      throw new IllegalArgumentException("the rows are not those of the page asked for");
    }
    return Optional.of(page);
  }

  @Override
  public Optional<ListingPart> fetch(ObjectHash listing, List<String> names) throws ReplicaFault {
    byte[] body = RowNames.encode(names);
    String path = path("rows", listing);
    return calls.post(path, body, ListingPart.MAX_BYTES, answer -> part(answer, names));
  }

  private static Optional<ListingPart> part(DeviceCalls.Answer answer, List<String> names) {
    if (answer.body().length == 0) {
      return Optional.empty();
    }
    ListingPart part = ListingPart.decode(answer.body());
    int asked = 0;
    for (ListingPart.Row row : part.rows()) {
      while (asked < names.size() && !names.get(asked).equals(row.name())) {
        asked++;
      }
      if (asked == names.size()) {
        throw new IllegalArgumentException("a row was not asked for, or not in that order");
      }
      asked++;
    }
    return Optional.of(part);
  }

  @Override
  public boolean merge(ObjectHash listing, ListingPart part, boolean report) throws ReplicaFault {
    String path = path("merge", listing) + (report ? "&report=true" : "");
    return calls.post(path, part.encode(), 0, DeviceCalls.Answer::isPrimary);
  }
}
