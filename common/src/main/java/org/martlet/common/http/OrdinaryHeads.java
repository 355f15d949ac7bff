package org.martlet.common.http;

/// Tells the requests that may bypass HTTP's text: a connection would accept their heads, and
/// deliver them unchanged. So all ways to a server give the same answers.
public final class OrdinaryHeads {
  // Connections accept more, but add fields of their own.
  private static final int LONGEST_TARGET = 8000;
  private static final int LONGEST_HEAD = 16_384;
  private static final int MOST_FIELDS = 250;

  private OrdinaryHeads() {}

  public static boolean has(Request request) {
    Headers headers = request.headers();
    if (headers.size() > MOST_FIELDS || request.target().length() > LONGEST_TARGET) {
      return false;
    }
    int length = 0;
    for (int i = 0; i < headers.size(); i++) {
      String value = headers.valueAt(i);
      length += headers.nameAt(i).length() + value.length();
      if (length > LONGEST_HEAD || !isOrdinary(value)) {
        return false;
      }
    }
    return true;
  }

  /// Whether a value has no blanks around it and no control characters.
  private static boolean isOrdinary(String value) {
    int last = value.length() - 1;
    for (int i = 0; i <= last; i++) {
      char c = value.charAt(i);
      if (c < ' ' || c == 0x7f || (c == ' ' && (i == 0 || i == last))) {
        return false;
      }
    }
    return true;
  }
}
