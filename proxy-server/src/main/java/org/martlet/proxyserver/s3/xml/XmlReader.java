package org.martlet.proxyserver.s3.xml;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Reads a client's document, and refuses it at the first place that does not fit its [XmlShape].
/// A document with a DTD is refused, so the parser never reads anything outside of the document.
///
/// - Bounds: [#MAX_NODES], [#MAX_ATTRIBUTES] and [#MAX_TEXT]. The shape bounds the depth, and the
///   caller the bytes.
/// - Threads: any.
public final class XmlReader {
  /// The list of 10,000 parts that completes an upload has 40,000 elements if each has a checksum.
  /// Attributes and processing instructions count as well, because the parser keeps all names.
  private static final int MAX_NODES = 100_000;

  /// Of one element, with its declarations of namespaces.
  private static final int MAX_ATTRIBUTES = 200;

  /// The most characters in an element. No valid text comes near this, and errors repeat texts.
  private static final int MAX_TEXT = 16 << 10;

  /// The parser's messages repeat names of the document.
  private static final int MAX_SAID = 200;

  private final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();

  public XmlReader() {
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty(XMLInputFactory.IS_COALESCING, true);
    // With namespaces, the parser would not count their declarations, and compare each pair.
    factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
    factory.setProperty("jdk.xml.elementAttributeLimit", MAX_ATTRIBUTES);
    // The JDK would refuse more than 100,000 escapes. Without a DTD, none is longer than its text.
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
    factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
  }

  /// The document's root.
  ///
  /// @throws S3Exception `MalformedXML` if the document is no XML, or has another shape;
  ///     `NotImplemented` for an element that is [XmlShape#unsupported]
  public XmlElement read(byte[] document, XmlShape root) {
    try {
      XMLStreamReader in = factory.createXMLStreamReader(new ByteArrayInputStream(document));
      try {
        return new Reading(in).root(root);
      } catch (S3Exception e) {
        throw withLine(e, in.getLocation());
      } finally {
        in.close();
      }
    } catch (XMLStreamException e) {
      throw broken(e);
    } catch (RuntimeException e) {
      // The JDK's parser throws other kinds of exceptions, too, for some broken documents.
      throw e instanceof S3Exception known ? known : new S3Exception(ErrorCode.MALFORMED_XML);
    }
  }

  /// Programs send one line; people write several.
  private static S3Exception withLine(S3Exception fault, Location at) {
    return at.getLineNumber() <= 1
        ? fault
        : new S3Exception(fault.code(), fault.text() + " See line " + at.getLineNumber() + ".");
  }

  private static S3Exception broken(XMLStreamException e) {
    Location at = e.getLocation();
    String said = String.valueOf(e.getMessage()).replaceFirst("(?s)^ParseError.*?Message: ", "");
    if (at == null || at.getLineNumber() < 1) {
      return new S3Exception(ErrorCode.MALFORMED_XML);
    }
    String why =
        said.contains("[xX][mM][lL]")
            ? "nothing may stand before <?xml, not even an empty line."
            : said.substring(0, Math.min(said.length(), MAX_SAID)).replaceAll("\\p{C}", "?");
    return malformed(
        "The XML is not well-formed in line %d, column %d: %s"
            .formatted(at.getLineNumber(), at.getColumnNumber(), why));
  }

  private static S3Exception malformed(String text) {
    return new S3Exception(ErrorCode.MALFORMED_XML, text);
  }

  /// The state of reading one document. A `path` tells the client where an element is, e.g.
  /// `LifecycleConfiguration/Rule[2]/Filter`.
  private static final class Reading {
    private final XMLStreamReader in;
    private int nodes;

    Reading(XMLStreamReader in) {
      this.in = in;
    }

    XmlElement root(XmlShape shape) throws XMLStreamException {
      while (next() != XMLStreamConstants.START_ELEMENT) {
        if (in.getEventType() == XMLStreamConstants.DTD) {
          throw malformed("The document may not have a DTD.");
        }
      }
      if (!name().equals(shape.name())) {
        throw malformed("The document's root must be " + shape.name() + ", not " + name() + ".");
      }
      XmlElement root = element(shape, shape.name());
      while (in.hasNext()) {
        next();
      }
      return root;
    }

    private XmlElement element(XmlShape shape, String path) throws XMLStreamException {
      return switch (shape.content()) {
        case XmlShape.Text leaf -> new XmlElement(shape.name(), text(path), List.of());
        case XmlShape.Children known -> new XmlElement(shape.name(), "", children(known, path));
        case XmlShape.Unsupported unsupported ->
            throw new S3Exception(
                ErrorCode.NOT_IMPLEMENTED,
                path + " is not possible here: " + unsupported.why() + ".");
      };
    }

    private String text(String path) throws XMLStreamException {
      String text = textUpToTag();
      if (in.isStartElement()) {
        throw malformed(path + " takes text, not the element " + name() + ".");
      }
      if (text.length() > MAX_TEXT) {
        throw malformed(path + " has more than " + MAX_TEXT + " characters.");
      }
      return text;
    }

    private List<XmlElement> children(XmlShape.Children known, String path)
        throws XMLStreamException {
      refuseAsAttributes(known, path);
      List<XmlElement> children = new ArrayList<>();
      Map<String, Integer> counts = new HashMap<>();
      while (textUpToTag().isBlank()) {
        if (in.isEndElement()) {
          return children;
        }
        String name = name();
        XmlShape shape =
            known
                .named(name)
                .orElseThrow(() -> malformed(path + " cannot have the element " + name + "."));
        int count = counts.merge(name, 1, Integer::sum);
        if (count > 1 && !shape.isRepeated()) {
          throw malformed(path + " can have only one " + name + ".");
        }
        String place = shape.isRepeated() ? name + "[" + count + "]" : name;
        children.add(element(shape, path + "/" + place));
      }
      throw malformed(path + " takes elements, not text.");
    }

    /// Refuses `<Filter Prefix="logs/"/>`. Other attributes, such as types, change no meaning.
    private void refuseAsAttributes(XmlShape.Children known, String path) {
      for (int i = 0; i < in.getAttributeCount(); i++) {
        String name = withoutPrefix(in.getAttributeName(i).getLocalPart());
        if (known.shapes().stream().anyMatch(shape -> shape.name().equalsIgnoreCase(name))) {
          throw malformed(path + " takes " + name + " as an element, not as an attribute.");
        }
      }
    }

    private int next() throws XMLStreamException {
      int event = in.next();
      if (event == XMLStreamConstants.START_ELEMENT) {
        nodes += 1 + in.getAttributeCount();
      } else if (event == XMLStreamConstants.PROCESSING_INSTRUCTION) {
        nodes++;
      }
      if (nodes > MAX_NODES) {
        throw malformed("The document has too many elements and attributes.");
      }
      return event;
    }

    /// The name of the current element.
    private String name() {
      return withoutPrefix(in.getLocalName());
    }

    private static String withoutPrefix(String name) {
      return name.substring(name.indexOf(':') + 1);
    }

    /// Goes on to the next tag that begins or ends an element.
    private String textUpToTag() throws XMLStreamException {
      StringBuilder text = new StringBuilder();
      while (true) {
        switch (next()) {
          case XMLStreamConstants.START_ELEMENT, XMLStreamConstants.END_ELEMENT -> {
            return text.toString();
          }
          case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> text.append(in.getText());
          case XMLStreamConstants.ENTITY_REFERENCE ->
              throw malformed("The document may not have entities.");
          default -> {}
        }
      }
    }
  }
}
