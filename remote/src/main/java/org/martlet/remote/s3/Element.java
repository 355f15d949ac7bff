package org.martlet.remote.s3;

import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.martlet.common.http.PercentCoding;

/// An element of a source's XML, without attributes and namespace.
///
/// - Errors: [IllegalArgumentException].
record Element(String name, StringBuilder content, List<Element> children) {
  private static final int MAX_DEPTH = 16;
  private static final int MAX_ELEMENTS = 200_000;

  Element(String name) {
    this(name, new StringBuilder(0), new ArrayList<>());
  }

  /// An element whose only child is the document's root.
  static Element document(byte[] xml) {
    String text = PercentCoding.utf8(xml);
    if (text == null || text.contains("<!DOCTYPE")) {
      throw new IllegalArgumentException("it is not S3's XML");
    }
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try {
      return read(factory.createXMLStreamReader(new StringReader(text.stripLeading())));
    } catch (XMLStreamException e) {
      throw new IllegalArgumentException("it is not XML, or is cut off", e);
    }
  }

  /// Looks only at the beginning.
  static boolean isRoot(String name, byte[] xml) {
    return new String(xml, 0, Math.min(xml.length, 200), StandardCharsets.ISO_8859_1)
        .matches("(?s)\\s*(<\\?[^>]*>\\s*)?<" + name + "[\\s/>].*");
  }

  private static Element read(XMLStreamReader reader) throws XMLStreamException {
    Deque<Element> open = new ArrayDeque<>(List.of(new Element("the document")));
    int count = 0;
    while (reader.hasNext()) {
      switch (reader.next()) {
        case XMLStreamConstants.START_ELEMENT -> {
          if (open.size() > MAX_DEPTH || ++count > MAX_ELEMENTS) {
            throw new IllegalArgumentException("its XML has too many elements");
          }
          Element child = new Element(reader.getLocalName());
          open.getLast().children.add(child);
          open.addLast(child);
        }
        case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA ->
            open.getLast().content.append(reader.getText());
        case XMLStreamConstants.END_ELEMENT -> open.removeLast();
        default -> {}
      }
    }
    return open.getFirst();
  }

  Stream<Element> all(String child) {
    return children.stream().filter(one -> one.name.equals(child));
  }

  Element one(String child) {
    return all(child).findFirst().orElseThrow(() -> lacks(child));
  }

  /// The text of a child, unless it is missing or empty.
  Optional<String> text(String child) {
    return all(child)
        .findFirst()
        .map(one -> one.content.toString())
        .filter(text -> !text.isEmpty());
  }

  String required(String child) {
    return text(child).orElseThrow(() -> lacks(child));
  }

  private IllegalArgumentException lacks(String child) {
    return new IllegalArgumentException(name + " has no " + child);
  }
}
