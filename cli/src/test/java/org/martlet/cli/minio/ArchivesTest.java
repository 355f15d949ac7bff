package org.martlet.cli.minio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.cli.minio.IamExport.ServiceAccount;
import org.martlet.control.operator.UserMistake;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The files are what `mc` wrote for MinIO RELEASE.2025-01-20.
@Tag("slow")
class ArchivesTest {
  private static final String PEOPLE = "iam-info.zip";
  private static final String BUCKETS = "bucket-metadata.zip";
  private static final String KEY =
      "{'k': {'accessKey': 'k', 'secretKey': 's3cr3t', 'parent': 'ann', %s}}";
  private static final Pattern VALUE =
      Pattern.compile("(?<=:)(\"[^\"]*\"|\\[[^\\[{]*?]|\\{[^{]*?}|\\w+)|<(\\w+)>[^<]*</\\2>");

  private final List<String> notes = new ArrayList<>();

  private static byte[] bytes(String name) throws IOException {
    try (InputStream in = ArchivesTest.class.getResourceAsStream("/minio/" + name)) {
      return in.readAllBytes();
    }
  }

  private static Archive archive(String name) throws IOException {
    return Archive.of(name, bytes(name));
  }

  /// @param text with single quotes
  private static Archive with(String name, String folder, String file, String text)
      throws IOException {
    Archive archive = archive(name);
    archive.folders().get(folder).put(file, text.replace('\'', '"'));
    return archive;
  }

  private static ServiceAccount key(String fields) throws IOException {
    return IamExport.of(with(PEOPLE, "iam-assets", "svcaccts.json", KEY.formatted(fields)))
        .serviceAccounts()
        .getFirst();
  }

  private BucketExport bucket(String name) throws IOException {
    return new BucketExport(archive(BUCKETS), name, notes::add);
  }

  private static byte[] zip(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }

  /// @param statements with single quotes, and `@` for the beginning of a resource
  private static JsonNode policy(String statements) {
    return JsonMapper.shared()
        .readTree(
            ("{'Version': '2012-10-17', 'Statement': [" + statements + "]}")
                .replace('\'', '"')
                .replace("@", "arn:aws:s3:::"));
  }

  @Test
  void miniosOwnPoliciesAreThereOnlyIfSomebodyHasThem() throws IOException {
    assertThat(IamExport.of(archive(PEOPLE)).policies()).containsOnlyKeys("home", "p", "readonly");
  }

  @Test
  void allThatLimitsAServiceAccountIsRead() throws IOException {
    assertThat(key("'status': 'on', 'expiration': '1970-01-01T00:00:00Z', 'sessionPolicy': null"))
        .returns(new IamExport.Status(true, List.of()), ServiceAccount::status)
        .returns(Optional.empty(), ServiceAccount::expires)
        .returns(Optional.empty(), ServiceAccount::policy);
    assertThat(key("'status': 'off'").status().isEnabled()).isFalse();
    assertThat(key("'status': 'paused', 'readOnly': true").status().doubts()).hasSize(2);
    assertThat(key("'expiration': '2030-01-01T00:00:00Z', 'claims': {'exp': 1000}").expires())
        .contains(Instant.ofEpochSecond(1000));
    assertThat(key("'claims': {'ldapUser': 'cn=ann'}").isExternal()).isTrue();
    for (String fields :
        List.of(
            "'claims': {'sa-policy': 'embedded-policy'}",
            "'sessionPolicy': {'Version': '2012-10-17', 'Statement': []}")) {
      assertThat(Policies.identity(key(fields).policy().orElseThrow(), notes::add)).isEmpty();
    }
  }

  @Test
  void anAllowMayBeLeftOutAndADenyNever() {
    String get = "{'Effect': 'Allow', 'Action': 's3:GetObject', 'Resource': '@b/*'}, ";
    String strange =
        "{'Effect': '%s', 'Action': 's3:PutObject', 'Resource': '@b/*',"
            + " 'Condition': {'StringEquals': {'svc:unheard': 'of'}}}";

    assertThat(
            Policies.identity(policy(get + strange.formatted("Allow")), notes::add)
                .orElseThrow()
                .text())
        .contains("s3:GetObject")
        .doesNotContain("s3:PutObject");
    assertThat(notes).singleElement().asString().contains("s3:PutObject", "svc:unheard");
    assertThat(Policies.identity(policy(get + strange.formatted("Deny")), notes::add)).isEmpty();
  }

  @Test
  void aBucketsPolicyCountsOnlyForRequestsWithoutAKey() {
    String statement =
        "{'Effect': 'Allow', 'Principal': {'AWS': ['%s']}, 'Action': [%s], 'Resource': ['@b', '@b/*']}";
    JsonNode document =
        policy(
            statement.formatted("*", "'s3:GetObject', 's3:PutBucketPolicy'")
                + ", "
                + statement.formatted("main:ann", "'s3:PutObject'"));

    assertThat(Policies.bucket("b", document, notes::add).orElseThrow())
        .contains("s3:GetObject", "\"aws:PrincipalType\":\"Anonymous\"")
        .doesNotContain("s3:Put", "ann");
    assertThat(notes).hasSize(2);
  }

  @Test
  void lifecycleRulesRemoveNoMoreThanAtMinio() throws IOException {
    assertThat(bucket("pics").lifecycle().orElseThrow())
        .contains(
            "<NoncurrentDays>1</NoncurrentDays><NewerNoncurrentVersions>3<",
            "<Days>30<",
            "<Days>3<")
        .doesNotContain("AllVersions");
    assertThat(notes).hasSize(2);

    String rule = "<Rule><ID>%s</ID><Status>Enabled</Status><Filter>%s</Filter>%s</Rule>";
    String expiry = "<Expiration><Days>7</Days></Expiration>";
    String tier = "<Transition><Days>1</Days><StorageClass>WARM</StorageClass></Transition>";
    String rules =
        rule.formatted("a", "<Suffix>.tmp</Suffix>", expiry)
            + rule.formatted("b", "", tier)
            + rule.formatted("c", "<Prefix>c/</Prefix>", tier + expiry);
    Archive archive =
        with(
            BUCKETS,
            "pics",
            "lifecycle.xml",
            "<LifecycleConfiguration>" + rules + "</LifecycleConfiguration>");
    notes.clear();
    assertThat(new BucketExport(archive, "pics", notes::add).lifecycle().orElseThrow())
        .containsOnlyOnce("<Rule>")
        .contains("c/")
        .doesNotContain("WARM");
    assertThat(notes).hasSize(3).first().asString().startsWith("lifecycle: rule a is left out");
  }

  @Test
  void aDefaultEventHoldIsNamedAndBecomesNoRetention() throws IOException {
    assertThat(lockWithAnEventHold("<Days>30</Days>"))
        .contains("<Days>30<")
        .doesNotContain("Years");
    assertThat(lockWithAnEventHold("")).contains("Enabled").doesNotContain("Rule");
    assertThat(notes).hasSize(2).allMatch(note -> note.contains("DefaultEventHold is left out"));
  }

  private String lockWithAnEventHold(String period) throws IOException {
    String lock =
        """
        <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>
        <DefaultEventHold><Years>7</Years></DefaultEventHold><Mode>COMPLIANCE</Mode>%s
        </DefaultRetention></Rule></ObjectLockConfiguration>
        """;
    Archive archive = with(BUCKETS, "pics", "object-lock.xml", lock.replace("%s", period));
    return new BucketExport(archive, "pics", notes::add).lock().orElseThrow();
  }

  @Test
  void whatTheClusterLacksIsNamed() throws IOException {
    assertThat(bucket("pics").encryption(false, false)).isEmpty();
    assertThat(bucket("pics").encryption(false, true)).isPresent();
    assertThat(bucket("pics").notifications(Set.of("other"))).isEmpty();
    assertThat(notes).hasSize(2).allMatch(note -> note.endsWith("import again"));
  }

  @Test
  void anArchiveThatIsNotWholeIsRefused() throws IOException {
    byte[] whole = bytes(PEOPLE);
    for (int length = 0; length < whole.length; length++) {
      byte[] part = Arrays.copyOf(whole, length);
      assertThatThrownBy(() -> Archive.of("f", part)).isInstanceOf(UserMistake.class);
    }
    Archive archive = archive(PEOPLE);
    archive.folders().get("iam-assets").remove("group_mappings.json");
    assertThatThrownBy(() -> IamExport.of(archive)).hasMessageContaining("group_mappings.json");
  }

  @Test
  void sizesAreBoundedWhateverTheHeadersSay() throws IOException {
    byte[] spaces = " ".repeat(17 << 20).getBytes(UTF_8);
    byte[] small = zip(Map.of("a/quota.json", spaces, "b/quota.json", spaces));
    assertThatThrownBy(() -> Archive.of("f", small)).hasMessageContaining("more than 32 MiB");
    Archive deep = with(BUCKETS, "pics", "tagging.xml", "<Tagging>" + "<a>".repeat(50_000));
    assertThatThrownBy(() -> new BucketExport(deep, "pics", notes::add).tags())
        .hasMessageContaining("pics/tagging.xml: its elements are nested too deeply");
  }

  @Test
  void anArchiveMayBePackedAgain() throws IOException {
    byte[] quota = "\uFEFF{\"quota\": 5}\r\n".getBytes(UTF_8);
    Archive archive =
        Archive.of(
            "f",
            zip(
                Map.of(
                    "old\\b\\quota.json", quota, "__MACOSX/b/._quota.json", new byte[] {-1, 0})));
    assertThat(BucketExport.namesIn(archive)).containsExactly("b");
    assertThat(new BucketExport(archive, "b", notes::add).quota()).hasValue(5);
  }

  private void readAll(Archive archive) {
    if (IamExport.isIn(archive)) {
      IamExport export = IamExport.of(archive);
      export.policies().values().forEach(document -> Policies.identity(document, notes::add));
      export.serviceAccounts().stream()
          .flatMap(key -> key.policy().stream())
          .forEach(document -> Policies.identity(document, notes::add));
    }
    for (String name : BucketExport.namesIn(archive)) {
      BucketExport bucket = new BucketExport(archive, name, notes::add);
      bucket.noteOthers();
      assertThat(
              List.of(
                  bucket.versioning(),
                  bucket.encryption(true, false),
                  bucket.quota(),
                  bucket.tags(),
                  bucket.lifecycle(),
                  bucket.cors(),
                  bucket.notifications(Set.of("hook"))))
          .isNotEmpty();
      bucket
          .policy()
          .ifPresent(
              text ->
                  assertThat(Policies.lines(text)).allMatch(line -> line.contains("Anonymous")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {PEOPLE, BUCKETS})
  void anyArchiveIsReadOrRefusedInWords(String name) throws IOException {
    Random random = new Random(Long.getLong("fuzz.seed", 1));
    byte[] good = bytes(name);
    int read = 0;
    for (int i = 0; i < 1000; i++) {
      byte[] bytes = good.clone();
      if (i % 5 == 0) {
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
      }
      try {
        Archive archive = Archive.of(name, bytes);
        archive.folders().keySet().retainAll(Set.of("iam-assets", "pics"));
        for (Map<String, String> files : archive.folders().values()) {
          String file = List.copyOf(files.keySet()).get(random.nextInt(files.size()));
          files.put(file, changed(files.get(file), random));
        }
        readAll(archive);
        read++;
      } catch (UserMistake refusal) {
        assertThat(refusal).hasMessageStartingWith(name).hasMessageNotContaining("secret1");
      }
    }
    assertThat(read).isGreaterThan(100);
  }

  /// Replaces a value, so that the text mostly stays valid; or any piece.
  private static String changed(String text, Random random) {
    List<String> values =
        List.of("null", "[]", "{}", "\"\"", "-1", "[null]", "[{}]", "true", "\"*\"");
    List<MatchResult> found = VALUE.matcher(text).results().toList();
    if (found.isEmpty() || random.nextInt(4) == 0) {
      int from = random.nextInt(text.length());
      return new StringBuilder(text).delete(from, from + random.nextInt(30)).toString();
    }
    MatchResult one = found.get(random.nextInt(found.size()));
    String value = random.nextInt(4) == 0 ? "" : values.get(random.nextInt(values.size()));
    return text.substring(0, one.start()) + value + text.substring(one.end());
  }
}
