package org.martlet.proxyserver.s3.xml;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;
import static org.martlet.proxyserver.s3.xml.XmlShape.unsupported;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.proxyserver.s3.error.S3Exception;

class XmlReaderTest {
  private static final String DELETE =
      """
      <?xml version="1.0"?>
      <!-- two keys -->
      <s3:Delete xmlns:s3="http://s3.amazonaws.com/doc/2006-03-01/">
        <s3:Object><s3:Key>a &amp; b&#x9;</s3:Key></s3:Object>
        <Quiet> true </Quiet>
        <s3:Object><s3:Key><![CDATA[<c>]]></s3:Key></s3:Object>
      </s3:Delete>
      """;

  private static final XmlShape SHAPE =
      parent(
          "Delete",
          leaf("Quiet"),
          parent("Object", leaf("Key"), unsupported("Size", "say an ETag")).repeated());

  private final XmlReader reader = new XmlReader();

  private XmlElement read(String text) {
    return reader.read(text.getBytes(StandardCharsets.UTF_8), SHAPE);
  }

  @Test
  void readsWhateverPrefixesAndOrderThereAre() {
    XmlElement root = read(DELETE);
    List<String> keys =
        root.all("Object").stream().map(object -> object.required("Key").text()).toList();
    assertThat(keys).containsExactly("a & b\t", "<c>");
    assertThat(root.textOf("Quiet")).contains("true");
    assertThat(root.textOf("Other")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "text",
        "<Delete>",
        "<Delete></Other>",
        "<Other/>",
        "<Delete/><Delete/>",
        "<Delete>&other;</Delete>",
        "<!DOCTYPE Delete><Delete/>",
        "<!DOCTYPE Delete [<!ENTITY e SYSTEM \"file:///etc/hostname\">]><Delete>&e;</Delete>",
        "<!DOCTYPE Delete [<!ENTITY a \"aaaaaaaaaa\"><!ENTITY b \"&a;&a;\">]><Delete>&b;</Delete>",
      })
  void whatIsNotTheDocumentIsRefused(String text) {
    assertThatThrownBy(() -> read(text)).isInstanceOf(S3Exception.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<Object/><Object><Key/><Key/></Object>|MalformedXML: Delete/Object[2] can have only one Key.",
        "<Object>a</Object>|MalformedXML: Delete/Object[1] takes elements, not text.",
        "<Quiet/><!-- c -->a|MalformedXML: Delete takes elements, not text.",
        "<Quiet><Is/></Quiet>|MalformedXML: Delete/Quiet takes text, not the element Is.",
        "<quiet/>|MalformedXML: Delete cannot have the element quiet.",
        "<Object key='a'/>|MalformedXML: Delete/Object[1] takes key as an element, not as an attribute.",
        "<Object><Size/></Object>|NotImplemented: Delete/Object[1]/Size is not possible here: say an ETag."
      })
  void aRefusalSaysWhatAndWhere(String content, String message) {
    assertThatThrownBy(() -> read("<Delete>" + content + "</Delete>")).hasMessage(message);
  }

  @Test
  void depthAndNumberAreBounded() {
    assertThatThrownBy(() -> read("<Delete>".repeat(50_000))).isInstanceOf(S3Exception.class);
    assertThatThrownBy(() -> read("<Delete>" + "<Object/>".repeat(100_000) + "</Delete>"))
        .isInstanceOf(S3Exception.class);
    assertThat(read("<Delete>" + "<Object/>".repeat(90_000) + "</Delete>").children())
        .hasSize(90_000);
  }

  @Test
  void namespacesInstructionsAndTextsAreBounded() {
    IntFunction<String> namespaces =
        count -> IntStream.range(0, count).mapToObj(" xmlns:a%d='u'"::formatted).collect(joining());
    assertThat(read("<Delete" + namespaces.apply(200) + "/>").children()).isEmpty();
    assertThatThrownBy(() -> read("<Delete" + namespaces.apply(201) + "/>"))
        .hasMessageStartingWith("MalformedXML");
    String object = "<Object" + namespaces.apply(200) + "/>";
    assertThatThrownBy(() -> read("<Delete>" + object.repeat(500) + "</Delete>"))
        .hasMessageContaining("too many elements and attributes");
    assertThatThrownBy(() -> read("<Delete/>" + "<?a?>".repeat(100_000)))
        .hasMessageContaining("too many elements and attributes");
    assertThatThrownBy(() -> read("<Delete><Quiet>" + "q".repeat(16_385) + "</Quiet></Delete>"))
        .hasMessage("MalformedXML: Delete/Quiet has more than 16384 characters.");
  }

  /// Whatever is done to a document, it is read or refused.
  @Property(tries = 2000)
  void brokenDocumentsAreRefusedAndNothingElse(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    byte[] document = DELETE.getBytes(StandardCharsets.UTF_8);
    for (int i = random.nextInt(1, 5); i > 0; i--) {
      document[random.nextInt(document.length)] = (byte) random.nextInt();
    }
    try {
      assertThat(reader.read(document, SHAPE).name()).isEqualTo("Delete");
    } catch (S3Exception refused) {
      assertThat(refused.code().status()).isEqualTo(400);
    }
  }

  @Property
  void whatIsWrittenIsReadAgain(@ForAll String text) {
    String valid = text.replaceAll("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF]", "");
    byte[] document = XmlWriter.answer("a").start("b").element("c", valid).end().bytes();
    assertThat(
            reader
                .read(document, parent("a", parent("b", leaf("c"))))
                .required("b")
                .required("c")
                .text())
        .isEqualTo(valid);
  }

  @Test
  void charactersThatXmlLacksAreReferences() {
    assertThat(
            new String(
                XmlWriter.error().element("Key", "a\u0001\r").bytes(), StandardCharsets.UTF_8))
        .endsWith("<Error><Key>a&#x1;&#xd;</Key></Error>");
  }

  @Test
  void aMistakeIsToldWithItsLineAndItsElement() {
    assertThat(refusalOf("\n" + DELETE)).contains("line 2", "nothing may stand before <?xml");
    assertThat(refusalOf("<Delete>\n<Quiet>\n</Delete>")).contains("line 3", "\"Quiet\"");
    assertThat(refusalOf("<Delete>\n<Object>\n<Other/></Object></Delete>"))
        .isEqualTo("Delete/Object[1] cannot have the element Other. See line 3.");
  }

  private String refusalOf(String text) {
    return catchThrowableOfType(S3Exception.class, () -> read(text)).text();
  }
}
