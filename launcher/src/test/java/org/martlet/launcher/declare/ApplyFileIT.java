package org.martlet.launcher.declare;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.declare.Account;
import org.martlet.cli.declare.Setting;
import org.martlet.cli.user.KeysCommand;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.UserApi;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;

/// Each test has an account of its own.
@Tag("operations")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApplyFileIT {
  private static final String DENY =
      "{\"Statement\":[{\"Effect\":\"Deny\",\"Action\":\"s3:DeleteObject*\",\"Resource\":\"*\"}]}";

  private AppliedMachine machine;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    machine = new AppliedMachine(root);
  }

  @AfterAll
  void stop() {
    machine.close();
  }

  private static String bucket(String name) {
    return "[[bucket]]\naccount = '%s'\nname = '%1$s'\n".formatted(name);
  }

  private String document(String bucket, String subresource) throws Exception {
    return Setting.Target.find("", new Account(machine.api, bucket), "/" + bucket)
        .document(subresource);
  }

  private void post(String bucket, String header, String value) throws Exception {
    UserApi.body(
        new Account(machine.api, bucket).swift("POST", "/" + bucket, Headers.of(header, value)));
  }

  @Test
  void whoLosesAPolicyNeverHasItsWiderDocument() throws Exception {
    String file =
        """
        [[user]]
        name = 'wider:ann'
        [[policy]]
        account = 'wider'
        name = 'work'
        document = '{"Statement":[{"Effect":"Allow","Action":"%s","Resource":"*"}]}'
        users = [%s]
        """;
    machine.apply(0, file.formatted("s3:GetObject", "'wider:ann'"));
    assertThat(machine.apply(0, file.formatted("s3:*", "")))
        .containsSubsequence("- wider:ann", "work of wider: document");
  }

  @Test
  void aNewSecretLeavesAKeyItsLimits() throws Exception {
    String key = "[[user]]\nname = 'keys:ann'\n[[key]]\nuser = 'keys:ann'\nid = 'app'\n";
    machine.apply(
        0,
        key
            + "secret = 'the first'\nread_only = true\ndescription = 'a'\nexpires = 2999-01-31\npolicy = '%s'"
                .formatted(DENY));
    String rotated = key + "secret = 'the second'\n";
    assertThat(machine.apply(0, rotated))
        .contains("add expires = 2999-01-31T00:00:00Z")
        .endsWith("~ key app: secret\n1 change made.\n");
    assertThat(Json.text(machine.api.keys("keys:ann")))
        .contains("\"read_only\":true", "2999-01-31T00:00:00Z", "s3:DeleteObject", ":\"a\"");

    assertThat(machine.apply(1, rotated + "expires = 2001-01-01")).contains("has passed");
    String freed =
        key + "secret = 'the third'\nread_only = false\nexpires = 'never'\npolicy = 'none'";
    assertThat(machine.apply(0, freed))
        .contains("- read-only", "- until 2999", "- limited to", "+ a new secret");
    assertThat(machine.apply(0, freed)).isEqualTo("Nothing to change.\n");

    machine.api.revoke("app");
    assertThat(machine.apply(0, rotated + "expires = 2001-01-01")).contains("is not created");
    assertThat(machine.api.keys("keys:ann")).isEmpty();
  }

  private static String keyOf(String account, String secret) {
    return "[[user]]\nname = '%s:ann'\n[[key]]\nuser = '%1$s:ann'\nid = '%1$s'\nsecret = '%s'\n"
        .formatted(account, secret);
  }

  @Test
  void aRevokedKeyStaysAwayAndTheRestOfTheFileApplies() throws Exception {
    String leaked = keyOf("leak", "the leaked one");
    machine.apply(0, leaked);
    machine.api.revoke("leak");

    assertThat(machine.apply(0, leaked + bucket("leak"))).contains("was revoked", "+ bucket leak");
    assertThat(machine.signed("leak", "the leaked one", "GET", "/")).isEqualTo(403);

    machine.apply(0, keyOf("leak", "a new one"));
    assertThat(machine.apply(1, leaked)).contains("was revoked");
    assertThat(machine.keys().find("leak").orElseThrow().secret()).isEqualTo("a new one");
  }

  @Test
  void theKeysOfARemovedUserStayAway() throws Exception {
    String file = keyOf("gone", "long enough");
    machine.apply(0, file);
    machine.api.removeUser("gone:ann", false);

    assertThat(machine.apply(0, file)).contains("was revoked");
    assertThat(machine.api.keys("gone")).isEmpty();
  }

  @Test
  void aListImportsARevokedKeyOnlyOnRequest(@TempDir Path files) throws Exception {
    machine.apply(0, keyOf("listed", "long-enough-1"));
    machine.api.revoke("listed");
    String list =
        Files.writeString(
                files.resolve("keys"),
                "listed:ann listed long-enough-1\nlisted:ann listed2 long-enough-2\n")
            .toString();

    assertThat(machine.run(0, new KeysCommand(), List.of("import", "--file", list), ""))
        .contains("was revoked", "listed of listed:ann is skipped", "listed2 of listed:ann is imp");
    assertThat(machine.keys().find("listed")).isEmpty();

    machine.run(0, new KeysCommand(), List.of("import", "--file", list, "--again"), "");
    assertThat(machine.keys().find("listed")).isPresent();
  }

  @Test
  void newUsersAndKeysCanBeDisabledFromTheStart() throws Exception {
    String file =
        """
        user = [{ name = 'later:ann', disabled = true }]
        key = [{ user = 'later:ann', id = 'later', secret = 'long enough', disabled = true }]
        group = [{ account = 'later', name = 'staf', disabled = true }]
        """;
    assertThat(machine.apply(0, file))
        .contains(
            "+ user later:ann (disabled)", "(of later:ann, disabled)", "no stored user is in it");
    assertThat(machine.apply(0, file)).endsWith("Nothing to change.\n");
    assertThat(List.of(machine.api.users("later"), machine.api.keys("later")))
        .allSatisfy(list -> assertThat(Json.text(list)).contains("\"disabled\":true"));
  }

  @Test
  void aUserLeavesNoDenyByAnOmission() throws Exception {
    String user = "[[user]]\nname = 'crew:ann'\n";
    machine.apply(0, user + "groups = ['guests', '.reseller_reader']\nowner = true");
    assertThat(machine.apply(0, user)).contains("stays in the groups guests", "- .admin");
    assertThat(machine.api.groupsOf("crew:ann")).contains(List.of("guests"));

    machine.apply(
        0,
        user
            + "owner = true\ngroups = []\n[[policy]]\naccount = 'crew'\nname = 'keep'\ngroups = ['.admin']\ndocument = '%s'"
                .formatted(DENY));
    assertThat(machine.apply(1, user)).contains("set owner to true or to false");
    machine.apply(0, user + "owner = false");
    assertThat(machine.api.groupsOf("crew:ann")).contains(List.of());
  }

  @Test
  void aDenyIsAttachedBeforeTheOneThatItReplacesIsDetached() throws Exception {
    String policy = "[[policy]]\naccount = 'moved'\nname = '%s'\ngroups = %s\ndocument = '%s'\n";
    machine.apply(0, policy.formatted("old", "['a']", DENY));
    assertThat(
            machine.apply(
                0, policy.formatted("old", "[]", DENY) + policy.formatted("new", "['a']", DENY)))
        .containsSubsequence("+ group a", "- group a");
  }

  @Test
  void publicReadAddsAndRemovesOnlyItsOwnStatement() throws Exception {
    String deny =
        "{\"Sid\":\"PublicRead\",\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":\"s3:GetObject\",\"Resource\":\"arn:aws:s3:::site/private/*\"}";
    machine.apply(0, bucket("site") + "policy = '{\"Statement\":" + deny + "}'");
    UserApi.body(new Account(machine.api, "site").s3(new Call("PUT", "/site/a")));
    assertThat(machine.apply(0, bucket("site") + "public_read = false")).startsWith("Nothing");

    machine.apply(0, bucket("site") + "public_read = true");
    assertThat(machine.apply(0, bucket("site") + "public_read = true")).startsWith("Nothing");
    assertThat(document("site", "policy")).contains(deny, "PublicRead2");
    assertThat(machine.anonymous("/site/a")).isEqualTo(200);

    machine.apply(0, bucket("site") + "public_read = false");
    assertThat(document("site", "policy")).isEqualTo("{\"Statement\":[" + deny + "]}");
    assertThat(machine.anonymous("/site/a")).isEqualTo(403);

    machine.apply(0, bucket("site") + "policy = {}");
    machine.apply(0, bucket("site") + "public_read = true");
    machine.apply(0, bucket("site") + "public_read = false");
    assertThat(document("site", "policy")).isEmpty();
  }

  @Test
  void aBucketThatStaysPublicIsNamed() throws Exception {
    machine.apply(
        0,
        bucket("open")
            + "policy = '{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":\"*\",\"Action\":\"s3:Get*\",\"Resource\":\"arn:aws:s3:::open/*\"}}'");
    post("open", "X-Container-Read", ".r:*");
    String closed = bucket("open") + "public_read = false\n";
    assertThat(machine.apply(0, closed, "--dry-run")).contains("by its ACL", "by other statements");
    assertThat(machine.apply(0, closed + "readers = []", "--dry-run")).doesNotContain("its ACL");
    assertThat(machine.apply(0, closed + "block_public_access = true")).doesNotContain("warning");
  }

  @Test
  void aLockKeepsItsRetention() throws Exception {
    String locked = bucket("vault") + "object_lock = true\n";
    machine.apply(0, locked);
    machine.apply(0, locked + "retention = { mode = 'governance', days = 3 }");
    assertThat(machine.apply(0, locked)).isEqualTo("Nothing to change.\n");
    assertThat(document("vault", "object-lock")).contains("GOVERNANCE");
    machine.apply(0, locked + "retention = {}");
    assertThat(document("vault", "object-lock")).contains("Enabled").doesNotContain("GOVERNANCE");
  }

  @Test
  void aDenyThatBindsNobodyIsNamedInEveryRun() throws Exception {
    String file =
        """
        user = [{ name = 'firm:ann', groups = ['staff'] }, { name = 'firm:op', operator = true }]
        [[policy]]
        account = 'firm'
        name = 'keep'
        users = ['firm:ann', 'firm:nobodi', 'firm:op']
        groups = ['staff', 'staf', 'firm']
        document = '%s'
        [[policy]]
        account = 'Firm'
        name = 'keep'
        document = '%1$s'
        [[bucket]]
        account = 'firm'
        name = 'firm'
        policy = '''{"Statement": {"Effect": "Deny", "Action": "s3:GetObject*", "Resource": "arn:aws:s3:::firm/*",
          "Principal": {"AWS": ["AUTH_firm", "staff", "arn:aws:iam::firm:user/ann", "firm:anne"]}}}'''
        """
            .formatted(DENY);
    for (String output :
        List.of(
            machine.apply(0, file, "--dry-run"), machine.apply(0, file), machine.apply(0, file))) {
      assertThat(output.lines().filter(line -> line.contains("warning")))
          .satisfiesExactly(
              line -> assertThat(line).contains("line 2: ", "no user firm:nobodi"),
              line -> assertThat(line).contains("firm:op is an operator"),
              line -> assertThat(line).contains("in the group \"staf\""),
              line -> assertThat(line).contains("line 8: ", "account Firm has no users"),
              line -> assertThat(line).contains("A Deny names \"firm:anne\""));
    }
  }

  @Test
  void whatTheProxyWouldRefuseStopsTheWholeFile() throws Exception {
    machine.apply(
        0,
        bucket("late")
            + bucket("owned")
            + bucket("bound")
            + "policy = '{\"Statement\":{\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":\"s3:PutBucketTagging\",\"Resource\":\"arn:aws:s3:::bound\"}}'");
    post("late", "X-Versions-Location", "archive");
    Setting.Target.find("", new Account(machine.api, "owned"), "/owned")
        .store(
            "ownershipControls",
            "<OwnershipControls><Rule><ObjectOwnership>BucketOwnerEnforced</ObjectOwnership></Rule></OwnershipControls>");
    String glacier = "lifecycle = [{ transition = [{ days = 1, storage_class = 'GLACIER' }] }]";

    refused(bucket("fresh") + glacier, "storage class GLACIER");
    refused(bucket("owned") + glacier, "storage class GLACIER");
    refused(bucket("late") + "versioning = true", "X-Versions-Location");
    refused(bucket("late") + "object_lock = true", "X-Versions-Location");
    refused(bucket("late") + "lifecycle = [{ expire_days = 1 }]", "X-Versions-Location");
    refused(bucket("owned") + "readers = ['a:b']", "allow no ACL");
    refused(bucket("fresh") + "readers = ['" + "a".repeat(9_000) + "']", "max_header_size");
    refused(bucket("bound") + "tags = { a = 'b' }", "s3:PutBucketTagging is denied");
    refused(
        "[[user]]\nname = 'many:ann'\n"
            + many(6, "[[key]]\nuser = 'many:ann'\nid = 'key%d'\nsecret = 'long enough'\n"),
        "6 access keys, but can have 5");
    refused("[[group]]\naccount = 'many'\nname = 'AUTH_late'\ndisabled = true", "makes owners");
    refused(many(13, "[[bucket]]\naccount = 'many'\nname = 'many-%d'\n"), "container limit of 12");
    refused(
        many(
            21,
            "[[policy]]\naccount = 'many'\nname = 'p%d'\ngroups = ['g']\ndocument = '"
                + DENY
                + "'\n"),
        "group g can have 20 policies");
  }

  private static String many(int count, String table) {
    return IntStream.range(0, count).mapToObj(table::formatted).collect(joining());
  }

  private void refused(String tables, String reason) throws Exception {
    String file = bucket("first") + tables;
    assertThat(machine.apply(1, file, "--dry-run")).contains(reason);
    assertThat(machine.apply(1, file)).contains("nothing was changed", reason);
    assertThat(Setting.Target.find("", new Account(machine.api, "first"), "/first").head())
        .isEmpty();
  }

  @Test
  void aRemovedUsersNameWithGrantsIsRefusedBeforeTheFirstChange() throws Exception {
    String ann = "[[user]]\nname = 'gone:ann'\n";
    machine.apply(0, ann + bucket("gone") + "readers = ['gone:ann']\n");
    machine.api.removeUser("gone:ann", false);
    String file = "[[user]]\nname = 'gone:abe'\n" + ann;

    assertThat(machine.apply(1, file, "--dry-run"))
        .contains("line 3: user gone:ann: There was a user gone:ann");
    assertThat(machine.apply(1, file)).contains("nothing was changed");
    assertThat(machine.api.users("gone")).isEmpty();

    assertThat(machine.apply(0, file + "keep_access_keys = true\n")).contains("2 changes made");
  }
}
