package org.martlet.cli.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Json;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.storageservice.policy.IdentityPolicy;

class KeyListTest {
  private static final List<String> SHAPES =
      List.of(
          "# from the old server\r\n\r\n  KEY1\tsec/ret+1  \r\n",
          "a:b KEY1 sec/ret+1",
          "ACCESS_KEY SECRET_KEY\n---------- ----------\nKEY1 sec/ret+1 # of the shop",
          "ACCOUNT:USER ACCESS_KEY SECRET_KEY\na:b 'KEY1' \"sec/ret+1\"",
          "Access Key ID   Secret Access Key\nKEY1\u00a0“sec/ret+1”",
          "\"Access key ID\",\"Secret access key\"\n\"KEY1\",\"sec/ret+1\"\n,\n",
          "Access key ID, Secret access key\nKEY1, \"sec/ret+1\"",
          "User name,Password,Access key ID,Secret access key,Console login link\n"
              + "ann,\"p,\"\"\nw\",KEY1,sec/ret+1,https://example.com\nbob,pw,,,\n",
          "Production credentials;\n\nSecret access key;Access key ID;\nsec/ret+1;KEY1;\n",
          "secret_key\taccess_key\tstatus\nsec/ret+1\tKEY1\tActive\nsecret_key\taccess_key\tstatus",
          "Access key ID,Secret access key\r\nKEY1,sec/ret+1\r\n",
          "{\"AccessKey\": {\"AccessKeyId\": \"KEY1\", \"SecretAccessKey\": \"sec/ret+1\"}}",
          "{\"KEY1\": {\"parent\": \"x\", \"accessKey\": \"KEY1\", \"secretKey\": \"sec/ret+1\"}}",
          "{\"KEY1\": {\"secretKey\": \"sec/ret+1\", \"status\": \"enabled\"}}",
          "{\"keys\": [{\"access_key\": \"KEY1\", \"secret_key\": \"sec\\/ret+1\"}],"
              + " \"swift_keys\": [{\"user\": \"x:y\", \"secret_key\": \"of Swift's API\"}]}",
          "[{\"accessKeyId\": \"KEY1\", \"secretAccessKey\": \"sec/ret+1\"}]");

  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private static List<KeyList.Entry> parse(String text) {
    return KeyList.parse(text, "keys", Optional.of("a:b"), NOW).entries();
  }

  /// @param json with single quotes, and `PAIR` for the fields of a key and its secret
  private static KeyLimits limits(String json) {
    String pair = "'accessKey': 'KEY1', 'secretKey': 'sec/ret+1'";
    return parse(json.replace("PAIR", pair).replace('\'', '"')).getFirst().limits();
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
  @ValueSource(
      strings = {
        "{PAIR, 'expiration': '2026-12-31T23:59:59Z'}",
        "{PAIR, 'expiration': '1969-01-01T00:00:00Z'}",
        "{PAIR, 'expired': true}",
        "{PAIR, 'ended': true}",
        "{PAIR, 'enabled': 'false'}",
        "{PAIR, 'status': 'success', 'accountStatus': 'off'}",
        "{PAIR, 'status': 'success', 'userStatus': 'disabled'}",
        "{'Credentials': {PAIR, 'SessionToken': 'abc', 'Expiration': '2030-01-01T00:00:00+00:00'}}",
        "{'keys': [{PAIR, 'active': true}], 'suspended': 1}",
        "{'identities': [{'disabled': true, 'credentials': [{PAIR}]}]}"
      })
  void aKeyEndsByItsOwnFieldsAndByThoseOfItsUser(String json) {
    assertThat(limits(json).end()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'2027-02-01T00:00:00Z'",
        "'2027-02-01T01:00:00+01:00'",
        "'2027-02-01 00:00:00 +0000 UTC'",
        "'2027-02-01'",
        "1801440000",
        "1801440000000"
      })
  void anExpiryIsKept(String time) {
    assertThat(limits("{'expires': '2028-01-01', 'keys': [{PAIR, 'expiration': " + time + "}]}"))
        .returns(Optional.empty(), KeyLimits::end)
        .returns(Optional.of(Instant.parse("2027-02-01T00:00:00Z")), KeyLimits::expires);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{PAIR, 'expiration': '1970-01-01T00:00:00Z', 'sessionPolicy': null, 'groups': null}",
        "{PAIR, 'expiration': '0001-01-01T00:00:00Z', 'policy': {'Version': '', 'Statement': null}}",
        "{'backup-role': {PAIR}, 'status': {'accessKey': 'KEY2', 'secretKey': 'sec/ret+2'}}",
        "{'keys': [{PAIR}], 'suspended': 0, 'op_mask': 'read, write, delete', 'subusers': [],"
            + " 'user_quota': {'enabled': false}}"
      })
  void fieldsThatLimitNothingAreNoLimits(String json) {
    assertThat(limits(json)).isEqualTo(KeyLimits.NONE);
  }

  @Test
  void martletsOwnOutputKeepsItsUserAndAllLimits() {
    String document =
        "{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"s3:GetObject\", \"Resource\": \"*\"}]}";
    String text =
        Json.MAPPER
            .createObjectNode()
            .put("access_key_id", "KEY1")
            .put("user", "c:d")
            .put("expires", "2027-01-02T00:00:00Z")
            .put("read_only", true)
            .put("policy", document)
            .put("secret_access_key", "sec/ret+1")
            .toString();
    KeyList.Entry key = KeyList.parse(text, "keys", Optional.empty(), NOW).entries().getFirst();

    assertThat(key.user()).isEqualTo("c:d");
    assertThat(key.limits())
        .isEqualTo(
            new KeyLimits(
                Optional.empty(),
                Optional.of(NOW.plusSeconds(86_400)),
                true,
                Optional.of(IdentityPolicy.read(document)),
                List.of()));
    assertThat(parse(text).getFirst().limits().lost())
        .containsExactly("the rights of its user c:d");
  }

  @Test
  void cephsRightToReadMakesAKeyReadOnly() {
    assertThat(limits("{'keys': [{PAIR}], 'op_mask': 'read'}").readOnly()).isTrue();
    String subuser = "{'subusers': [{'id': 'x:y', 'permissions': 'read'}], 'keys': [{PAIR, %s}]}";
    assertThat(limits(subuser.formatted("'user': 'x:y'")).readOnly()).isTrue();
    assertThat(limits(subuser.formatted("'user': 'x'"))).isEqualTo(KeyLimits.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'KEY1': {PAIR, 'parent': 'former'}} | MinIO's user former",
        "{'ann': {'secretKey': 'sec/ret+1', 'status': 'enabled'}} | policies that this user has",
        "{PAIR, 'policyName': 'readonly'} | policyName",
        "{PAIR, 'policy': 'readonly'} | policy",
        "{PAIR, 'buckets': [{'permissions': {'read': true}}]} | buckets",
        "{'keys': [{PAIR}], 'op_mask': 'read, write'} | op_mask",
        "{'keys': [{PAIR}], 'user_quota': {'enabled': true}} | user_quota",
        "{'identities': [{'actions': ['Read'], 'credentials': [{PAIR}]}]} | actions"
      })
  void aLimitThatNoKeyCanHaveIsNamed(String json, String words) {
    assertThat(limits(json).lost()).singleElement().asString().contains(words);
  }

  @Test
  void columnsLimitKeysAsFieldsDo() {
    KeyList list =
        KeyList.parse(
            """
            Keys
            User;Access key;Secret key;Status;Valid until;Read-only;Permissions;Team
            c:d;KEY1;"sec;""ret";Active;2027-02-01;yes;;blue
            ann;KEY2;sec/ret+1;Inactive;;;list;
            """,
            "keys",
            Optional.of("a:b"),
            NOW);

    assertThat(list.entries().getFirst())
        .returns("c:d", KeyList.Entry::user)
        .returns("sec;\"ret", key -> key.pair().secret())
        .matches(key -> key.limits().readOnly() && key.limits().expires().isPresent());
    assertThat(list.entries().getLast())
        .returns("a:b", KeyList.Entry::user)
        .returns(false, KeyList.Entry::isActive)
        .returns(List.of("its Permissions"), key -> key.limits().lost());
    assertThat(list.warnings())
        .containsExactly(
            "line 1 stands above the heading, and is taken for a title",
            "the column \"Team\" has no effect");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Production credentials",
        "PRODUCTION CREDENTIALS:",
        "Produktion Zugangsschlüssel",
        "Exported 2026-12-31T01:00:00Z",
        "Backup (read/write)",
        "Prod keys2024",
        "Prod 2024Keys",
        "MinIO AWSKeys-v2",
        "k8s S3keys&more",
        "Keys MinIO_eu1",
        "Prod 本番環境のアクセスキー",
        "MinIO ServiceAccounts",
        "username password",
        "SECRET_KEY ACCESS_KEY",
        "a:b YOUR_KEY SECRET_KEY",
        "aws_access_key_id AKIAIOSFODNN7EXAMPLE",
        "export AWS_ACCESS_KEY_ID=AKIAIOSFODNN7EXAMPLE"
      })
  void wordsThatAnybodyCanGuessAreNoKey(String title) {
    assertThatThrownBy(() -> parse(title + "\nKEY1 sec/ret+1"))
        .hasMessageStartingWith("keys, line 1: this");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "backup 3fa85f64-5717-4562-b3fc-2c963f66afa6",
        "backup 5d41402abc4b2a76",
        "backup zuf9tKq2LmXw",
        "AK7IQ2M9X4TB secret2024"
      })
  void aRandomWordMakesAKey(String line) {
    assertThat(parse(line)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Access key ID,Secret access key,Access key status\nKEY1,sec/ret+1,Inactive",
        "Access key ID,Secret access key,Key active\nKEY1,sec/ret+1,no",
        "{\"accessKey\": \"KEY1\", \"secretKey\": \"sec/ret+1\", \"user_disabled\": true}",
        "{\"accessKey\": \"KEY1\", \"secretKey\": \"sec/ret+1\", \"accountEnabled\": false}"
      })
  void aStateMaySayWhoseItIs(String file) {
    assertThat(parse(file)).singleElement().returns(false, KeyList.Entry::isActive);
  }

  @Test
  void aKeyOfPlainWordsNeedsItsUserInTheLine() {
    assertThat(parse("a:b minioadmin minioadmin\nKEY1 #sec/ret+1 #1"))
        .extracting(key -> key.pair().secret())
        .containsExactly("minioadmin", "#sec/ret+1");
  }

  @Test
  void aFileWithASecretMayEndWithBlankLines(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("secret"), "sec/ret+1\r\n\r\n");
    assertThat(GivenFile.line("--secret-file", file.toString())).isEqualTo("sec/ret+1");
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
        "{\"accessKey\": \"KEY1\", \"status\": \"sec/ret+1\"} | keys, key 1: status must be",
        "{\"accessKey\": \"KEY1\", \"expires\": \"01/02/2027\"} | keys, key 1: expires must be",
        "{\"status\": \"off\", \"status\": \"on\"} | keys, line 1: this is not valid JSON",
        "access key,secret key~~KEY1,\"sec/ret+1 | keys, line 3: this is not valid CSV",
        "access key,secret key~KEY1,sec/ret+1,1 | keys, line 2: it has more cells",
        "access key,secret key,status~KEY1,sec/ret+1 | keys, line 2: it has fewer cells",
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
      String piece = "{}[]\":,\n #1\0;\t'\r".substring(random.nextInt(16)).substring(0, 1);
      text.replace(at, at + random.nextInt(4), piece);
      try {
        assertThat(parse(text.toString())).isNotEmpty();
      } catch (UserMistake e) {
        assertThat(e).hasMessageStartingWith("keys").hasMessageNotContaining("sec/ret");
      }
    }
  }
}
