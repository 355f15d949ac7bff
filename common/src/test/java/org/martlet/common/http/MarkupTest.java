package org.martlet.common.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MarkupTest {
  /// The letters are 64 above the characters of markup.
  private static final String TEXT = "&<>\"'\t\n\r\0\uffff f|~bgé";

  @Test
  void eachFormEscapesItsOwnCharacters() {
    assertThat(Markup.XML.escape(TEXT))
        .isEqualTo("&amp;&lt;&gt;&quot;'&#9;&#10;&#13;\ufffd\ufffd f|~bgé");
    assertThat(Markup.XML_CONTENT.escape(TEXT)).isEqualTo("&amp;&lt;&gt;" + TEXT.substring(3));
    assertThat(Markup.HTML.escape(TEXT)).isEqualTo("&amp;&lt;&gt;&quot;&#x27;" + TEXT.substring(5));
    assertThat(Markup.HTML_CONTENT.escape(TEXT)).isEqualTo("&amp;&lt;" + TEXT.substring(2));
  }
}
