package org.martlet.control.audit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.config.ConfigReader;

class AuditConfigTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "directory = 'audit' | absolute path",
        "queue = '1 KiB' | must be from 64 KiB",
        "url = 'logs' | must name the receiver",
        "url = 'http://ann:hush@127.0.0.1/' | without a user",
        "url = 'http://hush hush/' | must name the receiver",
        "signing_key = 'hush' | must name the receiver",
        "authorization = 'hush ä' | one line of ASCII",
        "response_timeout = '0 s' | more than zero"
      })
  void aMistakeIsNamedWithoutItsSecret(String line, String message) {
    assertThatThrownBy(() -> ConfigReader.parse("test", line, AuditConfig::read))
        .hasMessageContaining(message)
        .hasMessageNotContaining("hush");
  }
}
