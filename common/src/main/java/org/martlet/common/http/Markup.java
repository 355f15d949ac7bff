package org.martlet.common.http;

/// Keeps text from being read as markup. The forms differ as Swift's responses do.
public enum Markup {
  /// Also for quoted attributes.
  HTML("&<>\"'", false),
  HTML_CONTENT("&<", false),
  /// Also for attributes in double quotes. Characters that XML does not allow become U+FFFD.
  XML("&<>\"\n\r\t", true),
  XML_CONTENT("&<>", false);

  /// A bit for each character; all are below 64.
  private final long escaped;

  private final boolean replacesForbidden;

  Markup(String escaped, boolean replacesForbidden) {
    this.escaped = escaped.chars().mapToLong(c -> 1L << c).sum();
    this.replacesForbidden = replacesForbidden;
  }

  public String escape(String text) {
    return escape(new StringBuilder(text.length() + 16), text).toString();
  }

  public StringBuilder escape(StringBuilder out, String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < Long.SIZE && (escaped & (1L << c)) != 0) {
        out.append(reference(c));
      } else {
        out.append(replacesForbidden && (c < ' ' || c >= 0xfffe) ? '\ufffd' : c);
      }
    }
    return out;
  }

  public StringBuilder element(StringBuilder out, String tag, String text) {
    escape(out.append('<').append(tag).append('>'), text);
    return out.append("</").append(tag).append('>');
  }

  private static String reference(char c) {
    return switch (c) {
      case '&' -> "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '"' -> "&quot;";
      case '\'' -> "&#x27;";
      default -> "&#" + (int) c + ";";
    };
  }
}
