package org.martlet.cli.declare;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// Reads the small documents of the S3 API. What is not XML has no elements.
public final class Xml {
  private Xml() {}

  /// An element without children.
  ///
  /// @param group counts the elements of the name that the reader has asked for
  private record Leaf(int group, String name, String text) {}

  /// The text of the first element with that name; empty if there is none.
  public static String text(String document, String name) {
    return texts(document, name).stream().findFirst().orElse("");
  }

  /// The different texts of the elements with that name.
  static List<String> texts(String document, String name) {
    return leaves(document, "").stream()
        .filter(leaf -> leaf.name.equals(name))
        .map(Leaf::text)
        .distinct()
        .toList();
  }

  /// One line for each element with that name, such as `ID=logs Prefix=logs/ Days=30`.
  static List<String> lines(String document, String name) {
    List<StringJoiner> lines = new ArrayList<>();
    for (Leaf leaf : leaves(document, name)) {
      while (lines.size() < leaf.group) {
        lines.add(new StringJoiner(" "));
      }
      if (leaf.group > 0 && !leaf.text.isEmpty()) {
        boolean isPlain = leaf.text.matches("[^\\s\"]+");
        String quoted = '"' + leaf.text.replace("\"", "\"\"") + '"';
        lines.getLast().add(leaf.name + "=" + (isPlain ? leaf.text : quoted));
      }
    }
    return lines.stream().map(StringJoiner::toString).toList();
  }

  private static List<Leaf> leaves(String document, String grouping) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    List<Leaf> leaves = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    boolean isLeaf = false;
    int group = 0;
    try {
      XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(document));
      while (reader.hasNext()) {
        int event = reader.next();
        if (event == XMLStreamConstants.START_ELEMENT) {
          group += reader.getLocalName().equals(grouping) ? 1 : 0;
          text.setLength(0);
          isLeaf = true;
        } else if (event == XMLStreamConstants.CHARACTERS) {
          text.append(reader.getText());
        } else if (event == XMLStreamConstants.END_ELEMENT && isLeaf) {
          leaves.add(new Leaf(group, reader.getLocalName(), text.toString()));
          isLeaf = false;
        }
      }
    } catch (XMLStreamException e) {
      return List.of();
    }
    return leaves;
  }
}
