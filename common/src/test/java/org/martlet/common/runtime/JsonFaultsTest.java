package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

class JsonFaultsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          1, // why]} | at /a/1: JSON has no comments
          1, # why]}  | JSON has no comments
          1,]}        | one too many
          1],}        | one too many
          1           | ends too early
          "b          | ends too early
          1]} {}      | more text after the end
          1}          | expected ']'
          NaN]}       | 'NaN'
          1 2]}       | expecting comma
          """)
  void namesTheLineAndTheElement(String secondLine, String words) {
    JacksonException e =
        catchThrowableOfType(
            JacksonException.class, () -> JsonMapper.shared().readTree("{\"a\": [\n" + secondLine));
    assertThat(JsonFaults.inWords(e))
        .startsWith("line 2, column ")
        .contains(words)
        .doesNotContain("Feature", "`", "Source", "(code");
  }
}
