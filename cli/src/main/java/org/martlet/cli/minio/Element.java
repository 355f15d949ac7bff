package org.martlet.cli.minio;

import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// An element of XML with whatever MinIO has put into it. The proxy's reader takes only the
/// elements that it knows.
///
/// @param text empty if it has children
record Element(String name, String text, List<Element> children) {
  private static final int MAX_DEPTH = 16;

  static Element leaf(String name, String text) {
    return new Element(name, text, List.of());
  }

  static Element of(String name, List<Element> children) {
    return new Element(name, "", children);
  }

  /// @throws IllegalArgumentException if it is no document with that root
  static Element parse(String document, String root) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try {
      XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(document));
      reader.nextTag();
      if (!reader.getLocalName().equals(root)) {
        throw new IllegalArgumentException("expected a document " + root);
      }
      return read(reader, MAX_DEPTH);
    } catch (XMLStreamException e) {
      throw new IllegalArgumentException("this is not valid XML", e);
    }
  }

  private static Element read(XMLStreamReader reader, int depth) throws XMLStreamException {
    if (depth == 0) {
      throw new IllegalArgumentException("its elements are nested too deeply");
    }
    String name = reader.getLocalName();
    StringBuilder text = new StringBuilder();
    List<Element> children = new ArrayList<>();
    while (reader.next() != XMLStreamConstants.END_ELEMENT) {
      if (reader.isStartElement()) {
        children.add(read(reader, depth - 1));
      } else if (reader.isCharacters() || reader.getEventType() == XMLStreamConstants.CDATA) {
        text.append(reader.getText());
      }
    }
    return children.isEmpty() ? leaf(name, text.toString()) : of(name, List.copyOf(children));
  }

  boolean is(String wanted) {
    return name.equals(wanted);
  }

  List<Element> all(String wanted) {
    return children.stream().filter(child -> child.is(wanted)).toList();
  }

  /// The text of the first element with that name, at any depth; empty if there is none.
  String find(String wanted) {
    return below().filter(one -> one.is(wanted)).map(Element::text).findFirst().orElse("");
  }

  Stream<Element> below() {
    return children.stream().flatMap(child -> Stream.concat(Stream.of(child), child.below()));
  }

  Element without(Predicate<Element> unwanted) {
    return of(name, children.stream().filter(unwanted.negate()).toList());
  }

  Element with(Element child) {
    return of(name, Stream.concat(children.stream(), Stream.of(child)).toList());
  }

  byte[] bytes() {
    XmlWriter out = XmlWriter.answer(name);
    children.forEach(child -> child.write(out));
    return out.bytes();
  }

  String document() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }

  private void write(XmlWriter out) {
    out.start(name).text(text);
    children.forEach(child -> child.write(out));
    out.end();
  }
}
