package org.martlet.common.http;

/// Compares names of header fields without regard to case. Only ASCII letters have a case here.
///
/// The names of clients' metadata may have any bytes, one per char. A char that Unicode regards as
/// a letter may be half of another character. Its "lower case" would no longer be the client's
/// text.
public final class FieldName {
  private FieldName() {}

  /// The name with its ASCII letters in lower case.
  public static String lower(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (isUpper(name.charAt(i))) {
        return lowerFrom(i, name);
      }
    }
    return name;
  }

  private static String lowerFrom(int first, String name) {
    char[] chars = name.toCharArray();
    for (int i = first; i < chars.length; i++) {
      chars[i] = lower(chars[i]);
    }
    return new String(chars);
  }

  /// Upper case after every character that is not a letter, otherwise lower case: Swift's form.
  ///
  /// @param lower a name in lower case
  public static String canonical(String lower) {
    StringBuilder name = new StringBuilder(lower.length());
    boolean start = true;
    for (int i = 0; i < lower.length(); i++) {
      char c = lower.charAt(i);
      boolean letter = c >= 'a' && c <= 'z';
      name.append(letter && start ? (char) (c - 'a' + 'A') : c);
      start = !letter;
    }
    return name.toString();
  }

  /// Whether a name begins with a prefix, in any case.
  public static boolean startsWith(String name, String prefix) {
    return name.length() >= prefix.length() && sameUpTo(prefix.length(), name, prefix);
  }

  /// Whether two names are the same, in any case.
  public static boolean same(String one, String other) {
    return one.length() == other.length() && sameUpTo(one.length(), one, other);
  }

  private static boolean sameUpTo(int length, String one, String other) {
    // Begins at the end, because many names begin with the same "X-".
    for (int i = length - 1; i >= 0; i--) {
      char a = one.charAt(i);
      char b = other.charAt(i);
      if (a != b && lower(a) != lower(b)) {
        return false;
      }
    }
    return true;
  }

  public static boolean isAscii(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) >= 0x80) {
        return false;
      }
    }
    return true;
  }

  private static char lower(char c) {
    return isUpper(c) ? (char) (c + ('a' - 'A')) : c;
  }

  private static boolean isUpper(char c) {
    return c >= 'A' && c <= 'Z';
  }
}
