package org.martlet.containerserver.listing.row;

import org.martlet.common.protocol.ListingRow;

/// The size and content type in a listing. The content type of a large object has a parameter
/// `swift_bytes` with its real size, which is not shown itself.
public record ListedSize(long bytes, String contentType) {
  private static final String PARAMETER = "swift_bytes=";

  public static ListedSize of(ListingRow row) {
    String type = row.contentType();
    int semicolon = type.lastIndexOf(';');
    if (semicolon < 0) {
      return new ListedSize(row.size(), type);
    }
    String parameter = type.substring(semicolon + 1).strip();
    if (!parameter.startsWith(PARAMETER)) {
      return new ListedSize(row.size(), type);
    }
    String value = parameter.substring(PARAMETER.length());
    return new ListedSize(number(value, row.size()), type.substring(0, semicolon));
  }

  /// Whether a row is that of a dynamic large object, or is too old to tell it from an empty one.
  public static boolean mayBeDynamic(ListingRow row) {
    return row.contentType().endsWith(PARAMETER + ListingRow.DYNAMIC_SIZE)
        || (row.size() == 0 && !row.contentType().contains(PARAMETER));
  }

  public static long number(String text, long otherwise) {
    boolean digits = !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    return digits && text.length() <= 18 ? Long.parseLong(text) : otherwise;
  }
}
