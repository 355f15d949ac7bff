package org.martlet.launcher.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.martlet.launcher.terminal.UserMistake;
import org.martlet.proxyserver.auth.keys.KeyPair;

class KeyListTest {
  private static final List<String> SHAPES =
      List.of(
          "# from the old server\r\n\r\n  KEY1\tsec/ret+1  \r\n",
          "a:b KEY1 sec/ret+1",
          "Access key ID,Secret access key\r\nKEY1,sec/ret+1\r\n",
          "{\"AccessKey\": {\"AccessKeyId\": \"KEY1\", \"SecretAccessKey\": \"sec/ret+1\"}}",
          "{\"KEY1\": {\"parent\": \"x\", \"accessKey\": \"KEY1\", \"secretKey\": \"sec/ret+1\"}}",
          "{\"KEY1\": {\"secretKey\": \"sec/ret+1\", \"status\": \"enabled\"}}",
          "{\"keys\": [{\"access_key\": \"KEY1\", \"secret_key\": \"sec\\/ret+1\"}],"
              + " \"swift_keys\": [{\"user\": \"x:y\", \"secret_key\": \"of Swift's API\"}]}",
          "[{\"accessKeyId\": \"KEY1\", \"secretAccessKey\": \"sec/ret+1\"}]");

  private static List<KeyList.Entry> parse(String text) {
    return KeyList.parse(text, "keys", Optional.of("a:b"));
  }

  @ParameterizedTest
  @FieldSource("SHAPES")
  void theShapesOfOtherServersAreRead(String text) {
    assertThat(parse(text))
        .singleElement()
        .returns("a:b", KeyList.Entry::user)
        .returns(true, KeyList.Entry::isActive)
        .returns(new KeyPair("KEY1", "sec/ret+1"), KeyList.Entry::pair);
  }

  @Test
  void keysThatAreTurnedOffAreMarked() {
    String text =
        """
        {"accessKey": "KEY1", "secretKey": "sec/ret+1", "status": "off"}
        {"access_key": "KEY2", "secret_key": "sec/ret+1", "active": false}
        {"AccessKeyId": "KEY3", "SecretAccessKey": "sec/ret+1", "Status": "Inactive"}
        """;
    assertThat(parse(text)).hasSize(3).noneMatch(KeyList.Entry::isActive);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "KEY1 sec/ret+1~sec/ret+1 | keys, line 2: expected",
        "sec/ret+1 KEY1 | keys, line 1: an access key id must",
        "KEY1 sec/ret | keys, line 1: a secret key must",
        "KEY1 sec/ret+1~c:d KEY1 sec/ret+2 | keys, line 2: this access key is also in keys, line 1",
        "{~\"a\": sec/ret} | keys, line 2: this is not valid JSON",
        "{\"accessKey\": \"KEY1\"} | keys, key 1: the secret key is missing",
        "{} | keys has no access key"
      })
  void mistakesHaveAPlaceAndShowNoSecret(String text, String message) {
    assertThatThrownBy(() -> parse(text.replace('~', '\n')))
        .hasMessageStartingWith(message)
        .hasMessageNotContaining("sec/ret");
  }

  @Test
  void anyTextIsReadOrRefused() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 3000; i++) {
      StringBuilder text = new StringBuilder(SHAPES.get(i % SHAPES.size()));
      int at = random.nextInt(text.length());
      String piece = "{}[]\":,\n #1\0".substring(random.nextInt(12)).substring(0, 1);
      text.replace(at, at + random.nextInt(4), piece);
      try {
        assertThat(parse(text.toString())).isNotEmpty();
      } catch (UserMistake e) {
        assertThat(e).hasMessageStartingWith("keys");
      }
    }
  }
}
