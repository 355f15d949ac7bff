package org.martlet.cli.user;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.control.operator.UserMistake;
import org.martlet.storageservice.policy.IdentityPolicy;

/// The files are what `mc` wrote for MinIO RELEASE.2025-01-20.
@Tag("slow")
class MinioExportTest {
  private static final IdentityPolicy READING =
      IdentityPolicy.read(
          """
          {"Version": "2012-10-17", "Statement": [{"Effect": "Allow",
           "Action": ["s3:GetObject", "s3:ListBucket", "s3:GetObjectVersion", "s3:ListBucketVersions"],
           "Resource": ["arn:aws:s3:::bench/*", "arn:aws:s3:::bench"]},
           {"Effect": "Allow", "Action": ["s3:GetObjectTagging", "s3:GetObjectVersionTagging"],
           "Resource": ["arn:aws:s3:::bench/*"], "Condition": {"Null": {"s3:ObjectCreationOperation": "false"}},
           "Sid": "1-tags"}]}
          """);

  private static String file(String name) throws Exception {
    return Path.of(MinioExportTest.class.getResource("/minio/" + name).toURI()).toString();
  }

  /// MinIO writes actions in any order.
  private static void isReading(IdentityPolicy policy) {
    assertThat(policy.text().split("\"", -1))
        .containsExactlyInAnyOrder(READING.text().split("\"", -1));
  }

  @Test
  void anArchiveHasPoliciesAndAttachments() throws Exception {
    MinioExport export = MinioExport.read(file("iam-info.zip"));

    assertThat(export.policies())
        .containsOnlyKeys(
            "consoleAdmin", "diagnostics", "home", "p", "readonly", "readwrite", "writeonly");
    isReading(export.policies().get("p"));
    assertThat(export.policies().get("consoleAdmin").warnings()).hasSize(3);
    assertThat(export.users().get("p")).containsExactly("ann");
    assertThat(export.groups().keySet()).containsExactly("home", "readonly");
  }

  @Test
  void disabledUsersAndGroupsGetNoPolicy(@TempDir Path directory) throws Exception {
    Path archive = Files.copy(Path.of(file("iam-info.zip")), directory.resolve("off.zip"));
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      for (String name : List.of("users", "groups")) {
        Path entry = zip.getPath("iam-assets/" + name + ".json");
        Files.writeString(entry, Files.readString(entry).replace("enabled", "disabled"));
      }
    }

    MinioExport export = MinioExport.read(archive.toString());

    assertThat(export.users().entries()).isEmpty();
    assertThat(export.groups().entries()).isEmpty();
    assertThat(export.disabled()).contains("user ann").anyMatch(one -> one.startsWith("group "));
  }

  @Test
  void aDisabledGroupKeepsItsDenyAndItsMembersGetNoRight(@TempDir Path directory) throws Exception {
    Path archive = Files.copy(Path.of(file("iam-info.zip")), directory.resolve("off.zip"));
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      Path groups = zip.getPath("iam-assets/groups.json");
      Files.writeString(groups, Files.readString(groups).replace("enabled", "disabled"));
      String policy =
          "{\"Statement\": [{\"Effect\": \"%s\", \"Action\": \"s3:*\", \"Resource\": \"*\"}]}";
      Files.writeString(
          zip.getPath("iam-assets/policies.json"),
          "{\"p\": %s, \"home\": %s}"
              .formatted(policy.formatted("Allow"), policy.formatted("Deny")));
    }

    MinioExport export = MinioExport.read(archive.toString());

    assertThat(export.users().entries()).isEmpty();
    assertThat(export.groups().get("home")).containsExactly("staff");
    assertThat(export.disabled()).containsExactly("user ann", "group staff");
  }

  @Test
  void aDamagedArchiveIsReadOrRefusedInWords(@TempDir Path directory) throws Exception {
    byte[] good = Files.readAllBytes(Path.of(file("iam-info.zip")));
    Path archive = directory.resolve("damaged.zip");
    Random random = new Random(6);
    for (int i = 0; i < 300; i++) {
      byte[] damaged = good.clone();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      Files.write(archive, damaged);
      try {
        assertThat(MinioExport.read(archive.toString()).policies()).isNotEmpty();
      } catch (UserMistake refusal) {
        assertThat(refusal.getMessage()).isNotBlank();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"policy-info.json", "policy-info-json.json"})
  void theWrapperOfOnePolicyIsTakenOff(String name) throws Exception {
    isReading(MinioExport.one(file(name)));
    isReading(MinioExport.read(file(name)).policies().get("p"));
  }

  @Test
  void aServiceAccountKeepsItsPolicy() throws Exception {
    try (ZipFile zip = new ZipFile(file("iam-info.zip"))) {
      String text =
          new String(
              zip.getInputStream(zip.getEntry("iam-assets/svcaccts.json")).readAllBytes(), UTF_8);
      List<KeyList.Entry> keys =
          KeyList.parse(text, "f", Optional.of("a:b"), Instant.EPOCH).entries();

      isReading(keys.getFirst().limits().policy().orElseThrow());
      assertThat(keys.getLast().limits().policy()).isEmpty();
    }
  }

  @Test
  void aBrokenFileIsReadOrRefusedInWords() throws Exception {
    String good = Files.readString(Path.of(file("policy-info-json.json")));
    List<String> texts = new ArrayList<>(List.of("", "null", "[null]", "1", "{\"a\": null}"));
    Random random = new Random(5);
    for (int i = 0; i < 1000; i++) {
      int from = random.nextInt(good.length());
      texts.add(new StringBuilder(good).delete(from, from + random.nextInt(30)).toString());
    }
    for (String text : texts) {
      try {
        assertThat(MinioExport.policies(text, "f")).isNotEmpty();
      } catch (UserMistake refusal) {
        assertThat(refusal.getMessage()).isNotBlank();
      }
    }
  }
}
