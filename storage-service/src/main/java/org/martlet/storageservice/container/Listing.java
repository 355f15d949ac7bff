package org.martlet.storageservice.container;

import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.util.List;
import java.util.function.Consumer;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import tools.jackson.core.JacksonException;

/// An account or a container with a part of its listing.
///
/// @param facts its counts, clocks and metadata, as header fields from servers
/// @param rows as servers send them, in JSON unless another form was requested; empty if no rows
///     were requested. Read it to its end or close it
public record Listing(Headers facts, Body rows) {
  /// The longest page: 1,000 names, each of the greatest length and escaped.
  private static final int MAX_PAGE = 16 << 20;

  /// Reads a page of up to 1,000 rows into memory; blocks.
  ///
  /// @throws Failure `UNAVAILABLE` if it breaks off
  public List<ListedRow> parsed() {
    return parse(rows, MAX_PAGE);
  }

  /// The same with another bound.
  public static List<ListedRow> parse(Body rows, int maxBytes) {
    try {
      return ListedRows.page(rows, maxBytes);
    } catch (HttpFault | JacksonException e) {
      throw Failure.unavailable("a listing broke off, or cannot be understood", e);
    }
  }

  public List<RowClocks> clocks() {
    try {
      return List.of(
          Json.MAPPER.readValue(new BlockingBody(rows).readAll(MAX_PAGE), RowClocks[].class));
    } catch (HttpFault | JacksonException e) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "A listing broke off. Try again.");
    }
  }

  /// Reads the rows to their end, as S3 shows them; blocks.
  public void read(Consumer<S3Row> each) {
    try (InputStream in = new BlockingBody(rows).stream()) {
      if (S3Rows.TYPE.equals(facts.get("Content-Type"))) {
        S3Rows.read(in, each);
      } else {
        JsonRows.read(in, each);
      }
    } catch (IOException | JacksonException | DateTimeException e) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "A listing broke off. Try again.");
    }
  }
}
