package org.martlet.launcher.declare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.declare.Account;
import org.martlet.cli.imports.ImportCommands;
import org.martlet.cli.user.UserApi;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Sha256;

/// Each test has an account of its own.
@Tag("operations")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ImportIT {
  private static final String PROVIDER =
      """
      [[identity.ldap]]
      name = "corp"
      urls = ["ldaps://127.0.0.1:1"]
      bind_dn = "uid=martlet"
      bind_password = "not in use"
      user_base = "ou=people"
      [[identity.ldap.rule]]
      claims = { sub = "*" }
      account = "outsiders"
      groups = ["guests"]
      """;
  private static final String RECEIVER =
      "[[event_receiver]]\nname = 'hook'\nurl = 'http://127.0.0.1:1/'\n";
  private static final String READING =
      "{'Version': '2012-10-17', 'Statement': [{'Effect': 'Allow', %s 'Action': 's3:GetObject', 'Resource': 'arn:aws:s3:::pics/*'}]}";

  /// **Never change these.** Clusters have stored them, and a fact that is no longer found brings
  /// back what an operator has revoked.
  private static final List<String> GOLDEN_FACTS =
      List.of(
          "begun",
          "bucket pics",
          "bucket pics: versioning",
          "bucket pics: object_lock",
          "bucket pics: encryption",
          "bucket pics: quota",
          "bucket pics: tags",
          "bucket pics: lifecycle",
          "bucket pics: cors",
          "bucket pics: notifications",
          "bucket pics: policy",
          "policy readonly\nis named minio-readonly",
          "policy minio-readonly",
          "group staff\nis named staff",
          "group staff",
          "group staff\nis disabled",
          "user ann\nis named ann",
          "user golden:ann",
          "user golden:ann\nis disabled",
          "root user boss\nis named boss",
          "user golden:boss",
          "key ann",
          "key backup",
          "key backup\nis disabled");

  private AppliedMachine machine;
  private Path root;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    root = directory;
    machine =
        new AppliedMachine(
            root,
            home -> {
              home.edit(ConfigRole.PROXY_SERVER, toml -> toml.set("s3", "encrypted_disks", true));
              append(home.file(ConfigRole.PROXY_SERVER), PROVIDER);
              append(home.clusterFile(), RECEIVER);
            });
  }

  private static void append(Path file, String text) throws IOException {
    Files.writeString(file, "\n" + text, StandardOpenOption.APPEND);
  }

  @AfterAll
  void stop() {
    machine.close();
  }

  @Test
  void theFactsKeepTheTextsWithWhichTheyWereFirstStored() throws Exception {
    Map<String, String> files = people(Map.of("ann", "staff"));
    files.put("iam-assets/groups.json", "{'staff': {'status': 'disabled', 'members': ['ann']}}");
    files.put(
        "iam-assets/svcaccts.json",
        "{'backup': {'accessKey': 'backup', 'secretKey': 'its secret', 'parent': 'boss', 'status': 'off'}}");
    files.putAll(bucketWithAllSettings());
    String output = imported("golden", files, "--root", "boss");

    List<String> names = GOLDEN_FACTS.stream().map(f -> Sha256.hex(f.getBytes(UTF_8))).toList();
    assertThat(machine.api.ask("GET", "/v1/AUTH_.imports/golden?format=plain", "").lines())
        .as(output)
        .containsExactlyInAnyOrderElementsOf(names);

    machine.api.revoke("backup");
    assertThat(imported("golden", files, "--root", "boss"))
        .contains("key backup: it was removed after an earlier import")
        .endsWith("Nothing to change.\n");
    assertThat(imported("golden", files, "--root", "boss", "--again"))
        .contains("The access key backup was revoked")
        .endsWith("Nothing to change.\n");
  }

  @Test
  void aUserWhomAnAclOrABucketPolicyNamesHereIsDisabled() throws Exception {
    machine.apply(
        0,
        """
        [[bucket]]
        account = 'named'
        name = 'payroll'
        readers = ['finance']
        writers = ['named:cy']
        policy = '''{"Statement": [{"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::named:user/dee"},
          "Action": "s3:GetObject", "Resource": "arn:aws:s3:::payroll/*"},
          {"Effect": "Deny", "Principal": {"AWS": "named:fay"}, "Action": "s3:*", "Resource": "arn:aws:s3:::payroll/*"}]}'''
        """);
    Headers acl = Headers.of("X-Account-Access-Control", "{\"admin\": [\"bosses\"]}");
    UserApi.body(new Account(machine.api, "named").swift("POST", "", acl));

    Map<String, String> groups =
        Map.of("bob", "finance", "cy", "one", "dee", "two", "eve", "bosses", "fay", "three");
    String output = imported("named", people(groups));
    assertThat(groups.keySet())
        .filteredOn(user -> machine.logsIn("named:" + user, "secret of " + user))
        .containsExactly("fay");
    assertThat(output)
        .contains(
            "user named:bob: it is disabled, because finance has rights by an ACL of bucket payroll",
            "named:dee has rights by the policy of bucket payroll",
            "bosses has rights by the ACL of the account");
  }

  @Test
  void namesThatAnIdentityProviderGivesAreNotFree() throws Exception {
    assertThat(imported("mixed", people(Map.of("gus@corp", "guests", "hal", "outsiders"))))
        .contains("+ group minio-guests", "+ group minio-outsiders")
        .doesNotContain("+ user mixed:gus@corp", "+ user mixed:minio-gus@corp ")
        .contains("+ user mixed:minio-gus@corp-2");
  }

  @Test
  void expiriesThatKeepVersionsAtMinioAreLeftOutWhereVersioningIsSuspended() throws Exception {
    String bucket = "[[bucket]]\naccount = 'paused'\nname = 'paused'\nversioning = ";
    machine.apply(0, bucket + true);
    machine.apply(0, bucket + false);
    Map<String, String> files =
        Map.of(
            "paused/versioning.xml", xml("VersioningConfiguration/Status", "Enabled"),
            "paused/lifecycle.xml", bucketWithAllSettings().get("pics/lifecycle.xml"));
    assertThat(imported("paused", files))
        .contains("bucket paused: lifecycle: it is left out")
        .endsWith("Nothing to change.\n");
  }

  /// @param groups for each user one of its own, which has a policy
  private static Map<String, String> people(Map<String, String> groups) {
    Map<String, String> files = new HashMap<>();
    Map.of(
            "users", "'%1$s': {'secretKey': 'secret of %1$s', 'status': 'enabled'}",
            "groups", "'%2$s': {'members': ['%1$s'], 'status': 'enabled'}",
            "group_mappings", "'%2$s': {'policy': 'readonly'}")
        .forEach(
            (file, entry) ->
                files.put(
                    "iam-assets/" + file + ".json",
                    groups.keySet().stream()
                        .map(user -> entry.formatted(user, groups.get(user)))
                        .collect(Collectors.joining(", ", "{", "}"))));
    files.put("iam-assets/policies.json", "{'readonly': " + READING.formatted("") + "}");
    files.put("iam-assets/user_mappings.json", "{}");
    files.put("iam-assets/svcaccts.json", "{}");
    return files;
  }

  private static Map<String, String> bucketWithAllSettings() {
    return Map.of(
        "pics/object-lock.xml",
        xml("ObjectLockConfiguration/ObjectLockEnabled", "Enabled"),
        "pics/bucket-encryption.xml",
        xml("ServerSideEncryptionConfiguration/Rule/SSEAlgorithm", "AES256"),
        "pics/quota.json",
        "{'size': 1000}",
        "pics/tagging.xml",
        xml("Tagging/TagSet/Tag", xml("Key", "a") + xml("Value", "b")),
        "pics/lifecycle.xml",
        xml(
            "LifecycleConfiguration/Rule",
            xml("ID", "old")
                + xml("Status", "Enabled")
                + xml("Filter/Prefix", "a")
                + xml("Expiration/Days", "9")),
        "pics/cors.xml",
        xml("CORSConfiguration/CORSRule", xml("AllowedOrigin", "*") + xml("AllowedMethod", "GET")),
        "pics/notification.xml",
        xml(
            "NotificationConfiguration/QueueConfiguration",
            xml("Id", "new")
                + xml("Event", "s3:ObjectCreated:*")
                + xml("Queue", "arn:minio:sqs::hook:webhook")),
        "pics/policy.json",
        READING.formatted("'Principal': '*',"));
  }

  /// @param path the names of nested elements
  private static String xml(String path, String content) {
    String[] names = path.split("/", 2);
    return "<%s>%s</%1$s>"
        .formatted(names[0], names.length == 1 ? content : xml(names[1], content));
  }

  /// @param files with single quotes
  private String imported(String account, Map<String, String> files, String... options)
      throws IOException {
    Path archive = root.resolve(account + ".zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue().replace('\'', '"').getBytes(UTF_8));
      }
    }
    Stream<String> words = Stream.of(archive.toString(), "--account", account);
    return machine.run(
        0, new ImportCommands(), Stream.concat(words, Stream.of(options)).toList(), account);
  }
}
