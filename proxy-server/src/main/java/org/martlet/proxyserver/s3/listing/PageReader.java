package org.martlet.proxyserver.s3.listing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.protocol.S3Row;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.SharedMemory;

/// Reads a page of rows from servers, and one row more to see whether others follow.
///
/// - Bounds: the memory that all listings share.
final class PageReader {
  /// Memory for a row and its XML, without the characters of its name.
  private static final int ROW_BYTES = 1024;

  /// Memory for each character of a name: in the row, in its encoded form, in the text of the
  /// answer and in its bytes.
  private static final int LETTER_BYTES = 8;

  /// Memory is taken in such steps: all requests share its lock.
  private static final int STEP_BYTES = 64 << 10;

  private final int limit;
  private final SharedMemory.Part memory;
  private final Resolver resolver;
  private long owed;

  /// @param limit the most rows that servers list at once
  PageReader(int limit, SharedMemory.Part memory, Resolver resolver) {
    this.resolver = resolver;
    this.limit = limit;
    this.memory = memory;
  }

  /// Completes the rows of a page.
  interface Resolver {
    List<S3Row> resolve(List<S3Row> rows) throws InterruptedException;
  }

  /// Asks for rows.
  @FunctionalInterface
  interface Source {
    /// @param version the last version to skip under the marker's name; empty to skip all versions
    ///     of that name
    Listing list(ListingPart part, String version) throws InterruptedException;
  }

  /// @param version the version after which the page begins, for the scope's marker; empty to skip
  ///     all versions of that name
  /// @param max rows of the page; if 0, servers are still asked, so that missing buckets and rights
  ///     are noticed
  Page read(ListingScope scope, String version, int max, Source source)
      throws InterruptedException {
    int wanted = max == 0 || scope.isEmpty() ? 0 : max + 1;
    List<S3Row> rows = new ArrayList<>();
    String marker = scope.marker();
    String after = version;
    int before;
    int asked;
    do {
      before = rows.size();
      asked = Math.min(wanted - before, limit);
      add(source.list(scope.part(asked, marker), after), rows);
      marker = rows.isEmpty() ? marker : rows.getLast().name();
      after = rows.isEmpty() ? after : rows.getLast().version();
    } while (rows.size() < wanted && rows.size() - before >= asked);
    if (max == 0) {
      return Page.EMPTY;
    }
    return rows.size() > max
        ? new Page(resolver.resolve(rows.subList(0, max)), Optional.of(rows.get(max)))
        : new Page(resolver.resolve(rows), Optional.empty());
  }

  private void add(Listing listing, List<S3Row> rows) {
    listing.read(
        row -> {
          owed += ROW_BYTES + (long) LETTER_BYTES * row.name().length();
          if (owed >= STEP_BYTES) {
            pay();
          }
          rows.add(row);
        });
    pay();
  }

  private void pay() {
    if (!memory.take(owed)) {
      throw new S3Exception(ErrorCode.SLOW_DOWN, "Too much is being listed. Try again.");
    }
    owed = 0;
  }
}
