package org.martlet.proxyserver.s3.xml;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;

/// Writes a document of the S3 API.
///
/// Characters that XML 1.0 cannot hold are written as references, as Amazon does: readers get the
/// key exactly as it is stored.
public final class XmlWriter {
  private static final String NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/";
  private static final String INSTANCE = "http://www.w3.org/2001/XMLSchema-instance";

  private final StringBuilder out =
      new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
  private final Deque<String> open = new ArrayDeque<>();

  private XmlWriter() {}

  /// An answer: its root has Amazon's namespace.
  public static XmlWriter answer(String root) {
    return answer(root, NAMESPACE);
  }

  /// The same for another API of Amazon's.
  public static XmlWriter answer(String root, String namespace) {
    XmlWriter writer = new XmlWriter();
    writer.open.push(root);
    writer.out.append('<').append(root).append(" xmlns=\"").append(namespace).append("\">");
    return writer;
  }

  /// An error: its root has no namespace.
  public static XmlWriter error() {
    return new XmlWriter().start("Error");
  }

  /// Begins an element that holds others.
  public XmlWriter start(String name) {
    open.push(name);
    out.append('<').append(name).append('>');
    return this;
  }

  /// The same, with a type, as for grantees.
  public XmlWriter startOfType(String name, String type) {
    open.push(name);
    out.append('<').append(name).append(" xmlns:xsi=\"").append(INSTANCE);
    out.append("\" xsi:type=\"").append(type).append("\">");
    return this;
  }

  /// Text in the element that was begun last.
  public XmlWriter text(String text) {
    escape(text);
    return this;
  }

  /// Ends the element that was begun last.
  public XmlWriter end() {
    out.append("</").append(open.pop()).append('>');
    return this;
  }

  /// An element with text.
  public XmlWriter element(String name, String text) {
    out.append('<').append(name).append('>');
    escape(text);
    out.append("</").append(name).append('>');
    return this;
  }

  public XmlWriter element(String name, long number) {
    return element(name, Long.toString(number));
  }

  public XmlWriter element(String name, boolean value) {
    return element(name, Boolean.toString(value));
  }

  /// The bytes of the document. Ends all open elements.
  public byte[] bytes() {
    while (!open.isEmpty()) {
      end();
    }
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  /// A success with this document.
  public Response response() {
    return response(200, new Headers());
  }

  /// @param headers gain the type of the content
  public Response response(int status, Headers headers) {
    return new Response(status, headers.set("Content-Type", "application/xml"), Body.of(bytes()));
  }

  private void escape(String text) {
    int done = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '&' || c == '<' || c == '>' || c == '"' || c == 0x7f || c >= 0xfffe) {
        out.append(text, done, i).append(reference(c));
        done = i + 1;
      }
    }
    out.append(text.substring(done));
  }

  private static String reference(char c) {
    return switch (c) {
      case '&' -> "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '"' -> "&quot;";
      default -> "&#x" + Integer.toHexString(c) + ';';
    };
  }
}
