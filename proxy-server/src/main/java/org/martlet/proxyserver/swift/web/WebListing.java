package org.martlet.proxyserver.swift.web;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import tools.jackson.core.JacksonException;

/// Writes a folder's page while it is sent: folders first, then objects. It reads the listing twice
/// for that, so that no whole listing is in memory.
final class WebListing implements ProducedBody.Source {
  private static final int PIECE_CHARS = 64 << 10;

  /// Begins to read the listing's JSON.
  @FunctionalInterface
  interface Opener {
    InputStream open() throws IOException, InterruptedException;
  }

  private final Opener opener;
  private final String head;
  private final int prefixLength;
  private final String query;
  private InputStream input;
  private ListedRows rows;
  private boolean begun;
  private boolean inObjects;
  private boolean ended;

  /// @param input the listing
  /// @param opener opens the listing again
  /// @param head the page before the first row
  /// @param prefixLength the number of characters to cut from the beginning of each name
  /// @param query the end of every link
  WebListing(InputStream input, Opener opener, String head, int prefixLength, String query)
      throws IOException {
    this.opener = opener;
    this.head = head;
    this.prefixLength = prefixLength;
    this.query = query;
    this.input = input;
    this.rows = rows(input);
  }

  private static ListedRows rows(InputStream input) throws IOException {
    try {
      return new ListedRows(input);
    } catch (JacksonException e) {
      input.close();
      throw broken(e);
    }
  }

  private static IOException broken(JacksonException e) {
    return new IOException("a listing is not JSON or broke off", e);
  }

  /// Whether there are no rows. If that cannot be read, closes the listing.
  boolean isEmpty() throws IOException {
    try {
      return !rows.hasNext();
    } catch (JacksonException e) {
      close();
      throw broken(e);
    }
  }

  @Override
  public byte[] produce() throws IOException {
    StringBuilder out = new StringBuilder(4096);
    if (!begun) {
      begun = true;
      out.append(head);
    }
    try {
      while (!ended && out.length() < PIECE_CHARS) {
        if (rows.hasNext()) {
          row(rows.next(), out);
        } else {
          goOn(out);
        }
      }
    } catch (JacksonException e) {
      throw broken(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("shutting down", e);
    }
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  private void goOn(StringBuilder out) throws IOException, InterruptedException {
    if (inObjects) {
      ended = true;
      out.append(Html.listingEnd());
      return;
    }
    inObjects = true;
    close();
    input = opener.open();
    rows = rows(input);
  }

  private void row(ListedRow row, StringBuilder out) {
    if (row.isPrefix() == inObjects) {
      return;
    }
    String name = row.name();
    String shown = name.substring(Math.min(prefixLength, name.length()));
    // Without the dot, a browser may take the beginning of a name for a scheme or a host.
    String href = "./" + PercentCoding.encodePath(shown) + query;
    out.append(
        inObjects
            ? Html.object(
                href, shown, row.type(), size(row.size()), date(row.lastModified().orElse("")))
            : Html.folder(href, shown));
  }

  /// Formats a size with Swift's rounding, e.g. `5Ki`; halves are rounded to the even neighbour.
  static String size(long bytes) {
    double value = bytes;
    int unit = 0;
    while (value >= 1024 && unit < 6) {
      value = Math.rint(value / 1024);
      unit++;
    }
    return (long) value + (unit == 0 ? "" : " KMGTPE".charAt(unit) + "i");
  }

  /// Formats a time without fractions of a second.
  private static String date(String iso) {
    return iso.split("[.]", 2)[0].replace('T', ' ');
  }

  @Override
  public void close() {
    try {
      try {
        rows.close();
      } finally {
        input.close();
      }
    } catch (IOException | JacksonException e) {
      throw new IllegalStateException("closing what only reads memory cannot fail", e);
    }
  }
}
