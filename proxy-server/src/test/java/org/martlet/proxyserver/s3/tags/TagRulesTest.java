package org.martlet.proxyserver.s3.tags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.Tags;

class TagRulesTest {
  private static Tags ofField(String value) {
    return TagRules.ofNewObject(Headers.of("X-Amz-Tagging", value));
  }

  private static Tags ofDocument(String tags) {
    String document = "<Tagging><TagSet>" + tags + "</TagSet></Tagging>";
    return TagRules.read(document.getBytes(StandardCharsets.UTF_8), TagRules.MAX_OF_OBJECT);
  }

  private static String tag(String key, String value) {
    return "<Tag><Key>" + key + "</Key><Value>" + value + "</Value></Tag>";
  }

  private static String code(Runnable reading) {
    try {
      reading.run();
      return "none";
    } catch (S3Exception refusal) {
      return refusal.code().text();
    }
  }

  @Test
  void theFieldIsAQuery() {
    assertThat(ofField("a=1&b%20c=%C3%BC+%2B&d").values())
        .containsExactly(Map.entry("a", "1"), Map.entry("b c", "ü +"), Map.entry("d", ""));
    assertThat(TagRules.ofNewObject(new Headers())).isEqualTo(Tags.NONE);
    assertThat(ofField("")).isEqualTo(Tags.NONE);
  }

  @ParameterizedTest
  @CsvSource({
    "a=1&a=2, InvalidArgument",
    "=, InvalidArgument",
    "a=%ff, InvalidArgument",
    "a%3C=1, InvalidTag",
    "a=1%0A, InvalidTag",
    "aws:x=1, InvalidTag",
    "AWS:x=1, InvalidTag",
    "x=aws:1, none",
  })
  void aFieldIsRefusedAsByAmazon(String field, String code) {
    assertThat(code(() -> ofField(field))).isEqualTo(code);
  }

  @Test
  void theDocumentKeepsWhiteSpace() {
    assertThat(ofDocument(tag("b", " 1 ") + tag("a", "")).values())
        .containsExactly(Map.entry("b", " 1 "), Map.entry("a", ""));
    assertThat(ofDocument("")).isEqualTo(Tags.NONE);
  }

  @Test
  void aDocumentIsRefusedAsByAmazon() {
    assertThat(code(() -> ofDocument(tag("a", "1") + tag("a", "1")))).isEqualTo("InvalidTag");
    assertThat(code(() -> ofDocument(tag("", "1")))).isEqualTo("InvalidTag");
    assertThat(code(() -> ofDocument("<Tag><Key>a</Key></Tag>"))).isEqualTo("MalformedXML");
    assertThat(code(() -> ofDocument("<Tag>"))).isEqualTo("MalformedXML");
    assertThatThrownBy(() -> TagRules.read("<Tagging/>".getBytes(StandardCharsets.UTF_8), 1))
        .hasMessageStartingWith("MalformedXML");
  }

  @ParameterizedTest
  @CsvSource({"128, 256, none", "129, 0, InvalidTag", "1, 257, InvalidTag"})
  void lengthsAreInCharacters(int key, int value, String code) {
    assertThat(code(() -> ofDocument(tag("é".repeat(key), "é".repeat(value))))).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({"10, none", "11, InvalidTag"})
  void anObjectHasTen(int count, String code) {
    String field =
        IntStream.range(0, count).mapToObj(i -> i + "=").collect(Collectors.joining("&"));
    assertThat(code(() -> ofField(field))).isEqualTo(code);
  }
}
