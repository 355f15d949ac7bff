package org.martlet.cli.declare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigProblem;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.toml.TomlMapper;

@Tag("slow")
class DeclarationTest {
  private static final String FILE =
      """
      [[user]]
      name = "photos:ann"
      owner = true
      groups = ["staff"]
      [[key]]
      user = "photos:ann"
      id = "app"
      secret_env = "SECRET"
      [[account]]
      name = "photos"
      quota = "1 TiB"
      [[bucket]]
      account = "photos"
      name = "first"
      policy = '''
      {"Statement": {"Effect": "Allow", "Principal": "*", "Resource": "arn:aws:s3:::first/*", "Action":
        ["s3:GetObject"]
      }}'''
      object_lock = true
      retention = { mode = "governance", days = 30 }
      [[bucket.lifecycle]]
      prefix = "logs/"
      tags = { kind = "debug" }
      expire_days = 3
      [[bucket]]
      account = "photos"
      name = "second"
      """;

  private static Declaration parse(String text) throws ConfigException {
    return Declaration.parse("file", text, Map.of("SECRET", "sec/ret+1\n")).config();
  }

  private static List<ConfigProblem> problems(String text) {
    return catchThrowableOfType(ConfigException.class, () -> parse(text)).problems();
  }

  @Test
  void onlyWhatTheFileNamesIsASetting() throws Exception {
    Declaration file = parse(FILE);
    assertThat(file.users().getFirst().membership().after(List.of()))
        .containsExactly(".admin", "staff");
    assertThat(file.keys().getFirst().secret().reveal()).isEqualTo("sec/ret+1");
    assertThat(file.toString()).doesNotContain("sec/ret");
    assertThat(file.buckets().getFirst().settings())
        .extracting(setting -> setting.name() + " " + setting.line())
        .containsExactly("versioning 19", "object_lock 19", "lifecycle 21", "policy 15");
    assertThat(file.buckets().getLast().settings()).isEmpty();
  }

  @Test
  void secretsAndIdsComeFromFiles(@TempDir Path work) throws Exception {
    Path given = Files.writeString(work.resolve("given"), "from-a-file\r\n");
    DeclaredKey key =
        parse("[[key]]\nuser = 'a:b'\nid_file = '%s'\nsecret_file = '%1$s'".formatted(given))
            .keys()
            .getFirst();
    assertThat(List.of(key.id(), key.secret().reveal())).containsOnly("from-a-file");
  }

  /// The lines follow those of the second bucket, from line 28 on.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "versionning = true | 28 | did you mean versioning?",
        "object_lock = true~versioning = false | 29 | Object Lock needs it",
        "retention = { mode = 'compliance', days = 1 } | 28 | needs object_lock = true",
        "quota = '1 lot' | 28 | not a size",
        "quota_objects = -1 | 28 | must be a number",
        "tags = { 'aws:x' = 'y' } | 28 | Amazon's own",
        "readers = ['.r:*'] | 28 | set public_read",
        "policy = '{' | 28 | policy is refused",
        "policy_file = 'none' | 28 | cannot be read",
        "policy = ''~public_read = true | 29 | both set the policy",
        "public_read = true~block_public_access = true | 28 | makes the bucket public",
        "lifecycle = [{ transition = [{ storage_class = 'A' }] }] | 28 | or noncurrent_days must",
        "lifecycle = [{ expire_days = 1, transition = [{ days = 1, storage_class = 'A' }] }] | 28 | must come before",
        "lifecycle = [{ noncurrent_days = 1, transition = [{ noncurrent_days = 1, storage_class = 'A' }] }] | 28 | before the Noncurrent",
        "[[bucket.lifecycle]]~prefix = 'a' | 28 | at least one action",
        "[[bucket.lifecycle]]~expire_days = 1~[[bucket.lifecycle]]~expire_days = 0 | 31 | not from 1",
        "lifecycle = [{ expire_days = 1, prefx = 'a' }] | 28 | did you mean prefix?",
        "[[bucket.lifecycle]]~expire_days = 1~quota = 1 | 30 | it belongs in [[bucket]]",
        "[[bucket.lifecycle]]~expire_days = 1~versioning = true | 30 | it belongs in [[bucket]]",
        "policy = '{\"Statements\": []}' | 28 | policy is refused",
        "[[policy]]~account = 'a'~name = 'readonly'~groups = [' '] | 31 | empty",
        "[[key]]~user = 'a:b'~id = 'other'~secret = 'long enough'~expires = '90 d' | 32 | a day such as",
        "[[key]]~user = 'a:b'~id = 'other'~secret = 'long enough'~expires = 2030-01-31T12:00:00 | 32 | with its zone",
        "[[key]]~user = 'a:b'~id = 'other'~secret = 'long enough'~policy = '' | 32 | policy is refused",
        "[[group]]~account = 'a'~name = 'staff' | 28 | disabled is missing",
        "[[group]]~account = 'a'~name = '.admin'~disabled = true | 30 | no user, account or role",
        "[[bucket.cors]]~origins = ['https://a/'] | 29 | ends before the /",
        "[[bucket]]~account = 'b'~name = 'first' | 30 | the bucket in line 12",
        "[[bucket]]~account = 'b'~name = 'Third' | 30 | lower-case",
        "[[bucket]]~name = 'third' | 28 | account is missing",
        "[[user]]~name = 'ann' | 29 | ACCOUNT:USER",
        "[[user]]~name = 'a:b'~key = 'sec/ret' | 30 | 8 to 256",
        "[[key]]~user = 'a:b'~id = 'other' | 28 | secret is missing",
        "[[key]]~user = 'a:b'~id = 'other'~secret_env = 'sec/ret+1' | 31 | not set",
        "[[key]]~user = 'a:b'~id = 'sec/ret+1'~secret = 'other-one' | 30 | access key id must"
      })
  void aMistakeIsOneProblemWithItsLine(String lines, int line, String message) {
    assertThat(problems(FILE + lines.replace('~', '\n')))
        .singleElement()
        .satisfies(
            problem -> {
              assertThat(problem.message()).contains(message).doesNotContain("sec/ret");
              assertThat(problem.line()).isEqualTo(line);
            });
  }

  @Test
  void jsonHasTheSameShapeAndItsOwnLines() throws Exception {
    String json =
        """
        {"bucket": [
          {"account": "a", "name": "first", "quota": 1024,
           "policy": {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
                                     "Resource": "arn:aws:s3:::first/*"}]}},
          {"account": "a", "name": "second",
           "lifecycle": [{"expire_days": 1},
                         {"expire_days": 2}]}]}
        """;
    assertThat(parse(json).buckets().getFirst().settings())
        .extracting(Setting::name)
        .containsExactly("quota", "policy");
    assertThat(problems(json.replace(": 2}", ": 0}")))
        .extracting(ConfigProblem::line)
        .containsExactly(7);
    assertThat(problems(json.replace("\"second\"", "sec/ret")).toString())
        .contains("line 5")
        .doesNotContain("sec");
  }

  @Test
  void anyFileIsReadOrRefused() {
    List<String> values =
        List.of("''", "0", "-1", "true", "[]", "{}", "['']", "[{}]", "'\u0085 &<'");
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 400; i++) {
      List<String> lines = new ArrayList<>(FILE.lines().toList());
      int at = random.nextInt(lines.size());
      String line = lines.remove(at);
      if (random.nextBoolean()) {
        lines.add(at, line.replaceFirst("=.*", "= " + values.get(random.nextInt(values.size()))));
      } else {
        lines.add(random.nextInt(lines.size()), line);
      }
      readOrRefuse(String.join("\n", lines));
    }
  }

  @Test
  void anyTextIsReadOrRefused() {
    String json = JsonMapper.shared().writeValueAsString(new TomlMapper().readTree(FILE));
    List<String> pieces =
        List.of(
            "a.",
            ".",
            "[",
            "]",
            "{a=",
            "{\"a\":",
            "}",
            "\"",
            "'",
            "\"\"\"",
            "\\",
            "\\\\",
            "\n",
            " ",
            "#",
            ",",
            "9",
            "9_",
            "\u0000",
            "\ud800",
            "null",
            "[[bucket]]\n",
            "%s");
    SplittableRandom random = new SplittableRandom(2);
    for (int i = 0; i < 300; i++) {
      StringBuilder text = new StringBuilder(i % 2 == 0 ? FILE : json);
      for (int edits = random.nextInt(1, 3); edits > 0; edits--) {
        int at = random.nextInt(text.length() - 3);
        int times = random.nextInt(6) == 0 ? 5_000 : 1;
        text.replace(
            at, at + random.nextInt(3), pieces.get(random.nextInt(pieces.size())).repeat(times));
      }
      readOrRefuse(text.toString());
    }
  }

  private static void readOrRefuse(String text) {
    try {
      for (DeclaredBucket bucket : parse(text).buckets()) {
        for (Setting setting : bucket.settings()) {
          if (setting instanceof Setting.Whole whole) {
            assertThat(whole.wanted()).doesNotContainNull();
          }
        }
      }
    } catch (ConfigException e) {
      assertThat(e.problems()).isNotEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2030-01-31",
        "'2030-01-31'",
        "2030-01-31 01:00:00.5+01:00",
        "'2030-01-31T00:00Z'"
      })
  void anExpiryIsADayOrAMoment(String value) throws Exception {
    String file = "[[key]]\nuser = 'a:b'\nid = 'app'\nsecret = 'long enough'\nexpires = " + value;
    assertThat(parse(file).keys().getFirst().stated().expires())
        .contains(Optional.of(Instant.parse("2030-01-31T00:00:00Z")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}\n", "\uFEFF{ }\r\n", "{\"Statement\":[],\"Version\":\"2012-10-17\"}"})
  void aPolicyWithoutStatementsIsNoPolicy(String policy, @TempDir Path work) throws Exception {
    Path file = Files.writeString(work.resolve("policy.json"), policy);
    assertThat(parse(FILE + "policy_file = '" + file + "'").buckets().getLast().settings())
        .singleElement()
        .isInstanceOfSatisfying(
            Setting.InDocument.class, setting -> assertThat(setting.document()).isEmpty());
  }
}
