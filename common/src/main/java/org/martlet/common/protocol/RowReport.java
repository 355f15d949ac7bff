package org.martlet.common.protocol;

import com.google.common.base.Splitter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Timestamp;

/// What an object server's response to a change says about the listing: the row of the record, and
/// the container devices that have it. With the row, a proxy can bring it to further devices even
/// if the object server has died since.
///
/// - Source: `docs/internals/protocol/objects.md`, "Container updates".
///
/// @param takenBy devices that have the row on stable storage, each as `host:port/device`
public record RowReport(ListingRow row, List<String> takenBy) {
  private static final int FIELDS = 8;
  private static final Splitter SPACES = Splitter.on(' ').limit(FIELDS);
  private static final String LIVE = "live";
  private static final String DELETED = "deleted";
  private static final String MARKER = "marker";

  public RowReport {
    takenBy = List.copyOf(takenBy);
  }

  /// Leaves out the name and the policy, which the request has.
  public void write(Headers response) {
    Timestamp data = row.data();
    ListedVersion version = row.version();
    response.add(
        BackendHeaders.ROW,
        String.join(
            " ",
            data.internal(),
            clock(row.contentTypeClock(), data),
            clock(row.metadata(), data),
            clock(version.moment(), Timestamp.ZERO),
            clock(version.chosen(), Timestamp.ZERO),
            PercentCoding.encode(row.etag()),
            Long.toString(row.size()),
            version.marker() ? MARKER : row.deleted() ? DELETED : LIVE));
    // As bytes, not percent-encoded: a long type must still fit into a line.
    byte[] type = row.contentType().getBytes(StandardCharsets.UTF_8);
    response.add(BackendHeaders.ROW_TYPE, new String(type, StandardCharsets.ISO_8859_1));
    takenBy.forEach(
        device -> response.add(BackendHeaders.ROW_TAKEN_BY, PercentCoding.encode(device)));
  }

  private static String clock(Timestamp clock, Timestamp usual) {
    return clock.equals(usual) ? "-" : clock.internal();
  }

  private static Timestamp clock(String text, Timestamp usual) {
    return text.equals("-") ? usual : Timestamp.parse(text);
  }

  /// Whether a response has a report. It has none if listings do not show the change.
  public static boolean isIn(Headers response) {
    return response.contains(BackendHeaders.ROW);
  }

  /// Reads only [#takenBy], which is all that a healthy write needs.
  public static List<String> takenBy(Headers response) {
    return response.all(BackendHeaders.ROW_TAKEN_BY).stream()
        .map(PercentCoding::decodeLeniently)
        .toList();
  }

  /// Reads only the row.
  ///
  /// @throws IllegalArgumentException if it is malformed
  public static Optional<ListingRow> row(Headers response, String name, int policy) {
    @Nullable String text = response.get(BackendHeaders.ROW);
    if (text == null) {
      return Optional.empty();
    }
    List<String> fields = SPACES.splitToList(text);
    String kind = fields.getLast();
    if (fields.size() != FIELDS || !List.of(LIVE, DELETED, MARKER).contains(kind)) {
      throw new IllegalArgumentException(BackendHeaders.ROW + " is not understood: " + text);
    }
    Timestamp data = Timestamp.parse(fields.get(0));
    byte[] type = response.getOr(BackendHeaders.ROW_TYPE, "").getBytes(StandardCharsets.ISO_8859_1);
    return Optional.of(
        new ListingRow(
            name,
            data,
            clock(fields.get(1), data),
            clock(fields.get(2), data),
            !kind.equals(LIVE),
            Long.parseLong(fields.get(6)),
            PercentCoding.decodeLeniently(fields.get(5)),
            new String(type, StandardCharsets.UTF_8),
            policy,
            new ListedVersion(
                clock(fields.get(3), Timestamp.ZERO),
                clock(fields.get(4), Timestamp.ZERO),
                kind.equals(MARKER))));
  }
}
