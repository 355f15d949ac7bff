package org.martlet.storageservice.scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigReader;

class EncryptionConfigTest {
  private static EncryptionConfig parse(String lines) throws ConfigException {
    String toml = lines.replace(';', '\n') + "\n[managers.file]\ntype = 'file'\npath = '/keys'\n";
    return ConfigReader.parse("test", toml, EncryptionConfig::read).config().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          objects = 'all' | key is missing
          key = 'default' | MANAGER/NAME
          key = 'vault/a' | [encryption.managers.vault]
          key = 'file/a b' | the name of a key
          key = 'file/a'; key_cache = '400 d' | 365 d
          key = 'file/a'; [accounts.'.users'] | is no account
          key = 'file/a'; [accounts.a]; kms_keys = {x = 'vault/a'} | [encryption.managers.vault]
          key = 'file/a'; [accounts.a]; kms_keys = {'' = 'file/a'} | an id in kms_keys
          """)
  void mistakesAreNamed(String lines, String message) {
    assertThatThrownBy(() -> parse(lines))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message);
  }

  @Test
  void theFingerprintCoversWhichObjectsGetWhichKey() throws ConfigException {
    List<String> prints = new ArrayList<>();
    for (String more :
        List.of(
            "",
            "objects = 'all'",
            "scope = 'cluster'",
            "[accounts.a]",
            "[accounts.a]; key = 'file/b'",
            "[accounts.a]; kms_keys = {x = 'file/b'}")) {
      prints.add(parse("key = 'file/a';" + more).fingerprint());
    }
    assertThat(prints)
        .doesNotHaveDuplicates()
        .startsWith(parse("key = 'file/a'; key_cache = '1 s'").fingerprint());
  }
}
