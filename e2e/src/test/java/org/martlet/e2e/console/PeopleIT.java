package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.identity.keystone.FakeKeystone;
import org.martlet.identity.keystone.TestKeystone;
import org.martlet.identity.ldap.FakeDirectory;
import org.openqa.selenium.Keys;

/// The tab "Users", by the keyboard.
@Tag("browser")
class PeopleIT extends AdminCase {
  private static final String WITH_PROVIDERS =
      """
      [[tempauth.user]]
      account = "admin"
      user = "admin"
      key = "admin"
      groups = [".admin", ".reseller_admin"]
      [[identity.ldap]]
      %s
      [[identity.ldap.rule]]
      claims = { groups = "cn=staff,ou=groups,dc=example,dc=com" }
      account = "admin"
      groups = ["staff"]
      [[identity.ldap]]
      name = "silent"
      urls = ["ldap://127.0.0.1:%d"]
      timeout = "100 ms"
      user_base = "dc=silent"
      [keystone]
      %s
      """;

  @Test
  void anOperatorMakesAUserPutsHerIntoAGroupAndRemovesHer() throws Exception {
    user("birds:boss", ".admin").createContainer("nests");
    api("POST", "policies/writeonly/attach?account=birds", "{'groups': ['AUTH_test']}");
    asOperator("#/users/");
    keyboard.press("New user");
    keyboard.fill("Account", "birds");
    keyboard.fill("Name", "boss");
    keyboard.press("Create");
    browser.awaitText("There is a user birds:boss already.");
    keyboard.fill("Name", "ann");
    look("people-new-user");
    keyboard.press("Create");
    String key = copiedKey();
    assertThat(status("birds:ann", key, "/nests")).isEqualTo(403);
    browser.awaitText("List nests/\tNo");
    api("POST", "keys", "{'user': 'birds:ann'}");

    keyboard.press("Groups");
    keyboard.choose("Account", "admin");
    browser.awaitText("Owners of admin");
    keyboard.choose("Account", "birds");
    browser.awaitText("Owners of birds");
    keyboard.press("New group");
    keyboard.fill("Name", "watchers");
    keyboard.press("readonly");
    keyboard.press("birds:ann");
    keyboard.press("Create");
    browser.awaitText("watchers\t1 local user\treadonly");
    assertThat(status("birds:ann", key, "/nests")).isEqualTo(204);

    keyboard.press("watchers");
    keyboard.press("birds:ann");
    browser.awaitText("List nests/\tYes\tidentity policy readonly");
    look("people-user");
    keyboard.press("Change role and groups");
    keyboard.press("Owner");
    browser.awaitNoText("AUTH_test");
    keyboard.press("watchers");
    keyboard.press("Save");
    keyboard.press("Give the existing access keys");
    keyboard.press("Save");
    browser.awaitText("Delete nests\tYes");
    assertThat(api("GET", "users?of=birds:ann", "").at("/users/0/groups"))
        .hasToString("[\".admin\"]");

    keyboard.press("New password");
    keyboard.press("Replace the password");
    assertThat(status("birds:ann", copiedKey(), "/nests")).isEqualTo(204);
    keyboard.press("Remove user");
    confirm("Remove");
    browser.awaitText("birds:boss");
    assertThat(api("GET", "users?of=birds:ann", "").path("users")).isEmpty();
  }

  @Test
  void anOperatorDisablesAKeyAGroupAndAUserWhoLaterChangesHerPassword() throws Exception {
    user("moths:boss", ".admin").createContainer("lamps");
    SwiftClient ann = user("moths:ann", "night");
    api("POST", "policies/readonly/attach?account=moths", "{'groups': ['night']}");
    String id = api("POST", "keys", "{'user': 'moths:ann'}").path("access_key_id").asString();
    asOperator("#/users/");
    keyboard.press("New user");
    keyboard.fill("Name", "moth");
    browser.awaitText("Signs in as admin:moth");
    keyboard.fill("Account", "AUTH_moths");
    keyboard.press("Disabled");
    keyboard.press("Create");
    copiedKey();
    browser.awaitText("This user is disabled");
    keyboard.press("All users");
    browser.awaitText("moths:moth disabled");

    keyboard.press("moths:ann");
    keyboard.press("Disable " + id);
    confirm("Disable key");
    browser.awaitText("The key " + id + " is disabled.");
    assertThat(api("GET", "keys?of=moths:ann", "").at("/keys/0/disabled").asBoolean()).isTrue();
    keyboard.press("Disable user");
    confirm("Disable");
    browser.awaitText("List lamps/\tNo\tthe user moths:ann is disabled");
    look("people-disabled");
    assertThat(ann.get("/lamps").statusCode()).isEqualTo(401);
    keyboard.press("Enable user");
    confirm("Enable");
    browser.awaitNoText("This user is disabled");
    assertThat(ann.get("/lamps").statusCode()).isEqualTo(204);

    keyboard.press("night");
    keyboard.press("Disable group");
    confirm("Disable");
    browser.awaitText("This group is disabled");
    assertThat(ann.get("/lamps").statusCode()).isEqualTo(403);

    signIn("moths:ann", KEY, "#/keys/");
    keyboard.press("Your password");
    keyboard.press("Change password");
    keyboard.fill("Old password", "not the key");
    keyboard.fill("New password", "her own password");
    keyboard.fill("New password again", "her own password");
    keyboard.within("dialog").press("Change");
    browser.awaitText("The old password is wrong.");
    look("keys-password");
    keyboard.fill("Old password", KEY);
    confirm("Change");
    browser.awaitText("Your password is changed.");
    assertThat(ann.get("/lamps").statusCode()).isEqualTo(401);
    assertThat(status("moths:ann", "her own password", "/lamps")).isEqualTo(403);
    keyboard.press("Your keys");
    browser.awaitText(id);
  }

  @Test
  void anOwnerSeesAndRemovesInlinePolicies() throws Exception {
    user("owls:boss", ".admin").createContainer("barn");
    SwiftClient ann = user("owls:ann", "hunters");
    String policy = "{'Statement': [{'Effect': 'Allow', 'Action': 's3:%s', 'Resource': '*'}]}";
    api("PUT", "users/owls:ann/policies/listing", policy.formatted("ListBucket"));
    api("PUT", "groups/hunters/policies/fetching?account=owls", policy.formatted("GetObject"));
    signIn("owls:boss", KEY, "#/users/");
    keyboard.press("owls:ann");
    browser.awaitText("List barn/\tYes");
    keyboard.press("listing");
    browser.awaitText("\"s3:ListBucket\"");
    look("people-inline");
    keyboard.press("Remove listing");
    confirm("Remove");
    browser.awaitText("List barn/\tNo");
    assertThat(ann.get("/barn").statusCode()).isEqualTo(403);

    keyboard.press("hunters");
    keyboard.press("fetching");
    browser.awaitText("\"s3:GetObject\"");
  }

  @Test
  void anOwnerWritesAPolicyAndGivesItToAUser() throws Exception {
    SwiftClient boss = user("bats:boss", ".admin");
    boss.createContainer("attic");
    boss.createContainer("cave");
    SwiftClient bob = user("bats:bob", "night");
    signIn("bats:boss", KEY, "#/users/policies/");
    keyboard.press("New policy");
    keyboard.fill("Name", "cavers");
    keyboard.fill("Policy document", "{\n\"Statement\": oops}");
    keyboard.press("Create policy");
    browser.awaitText("Go to line 2");
    look("people-new-policy");
    keyboard.press("Read and write the bucket");
    keyboard.choose("Bucket for the template", "cave");
    keyboard.press("Create policy");
    keyboard.press("Choose users and groups");
    keyboard.press("bats:bob");
    confirm("Save");
    assertThat(bob.put("/cave/a", new byte[1]).statusCode()).isEqualTo(201);
    assertThat(bob.put("/attic/a", new byte[1]).statusCode()).isEqualTo(403);

    String text = api("GET", "policies/cavers?account=bats", "").path("policy").asString();
    keyboard.fill("Policy document", text.replace("cave", "attic"));
    api("PUT", "policies/cavers?account=bats", text.replace("cave", "barn"));
    keyboard.press("Save policy");
    confirm("Replace it");
    Waiting.await("the new document", () -> bob.get("/attic").statusCode() == 204);
    browser.await("!document.querySelector('[data-unsaved]')");

    keyboard.press("bats:bob");
    keyboard.press("Choose policies");
    keyboard.press("cavers");
    confirm("Save");
    browser.awaitText("No policy is attached.");
    browser.awaitText("Remove user");
    keyboard.press("Policies");
    keyboard.press("cavers");
    keyboard.press("Delete policy");
    confirm("Delete");
    assertThat(api("GET", "policies?account=bats", "").toString()).doesNotContain("cavers");

    api("PUT", "policies/cavers?account=bats", text);
    api("POST", "policies/cavers/attach?account=bats", "{\"users\": [\"bats:bob\"]}");
    signIn("bats:bob", KEY, "");
    browser.awaitText("cave");
    browser.awaitNoText("attic");
    browser.awaitNoText("NaN");
  }

  @Test
  void anOperatorSetsQuotasAndAReadOnlyOneSeesThem() throws Exception {
    SwiftClient boss = user("bees:boss", ".admin");
    user("bees:auditor", ".reseller_reader");
    asOperator("#/users/accounts/");
    browser.awaitText("bees");
    browser.awaitNoText("AUTH_bees");
    look("people-accounts");
    keyboard.press("bees");
    keyboard.press("Set quotas");
    keyboard.fill("Size, in GiB", "much");
    keyboard.fill("Objects", "20");
    keyboard.press("Save");
    browser.awaitText("Size: write a number");
    look("people-set-quotas");
    keyboard.fill("Size, in GiB", "0.00000931323");
    confirm("Save");
    browser.awaitText("0 % of 9.8 KiB");
    boss.createContainer("hive");
    assertThat(boss.put("/hive/a", new byte[10_001]).statusCode()).isEqualTo(413);
    assertThat(boss.head("").headers().firstValue("X-Account-Quota-Count")).contains("20");
    Waiting.await(
        "its entry", () -> api("GET", "audit?text=quota", "").toString().contains("AUTH_bees"));

    signIn("bees:auditor", KEY, "#/users/users/bees:boss");
    browser.awaitText("No policy is attached.");
    browser.await("!document.querySelector('main button')");
    keyboard.press("Accounts");
    keyboard.press("bees");
    browser.awaitText("Open its files");
    browser.awaitNoText("Set quotas");
    keyboard.press("Open its files");
    browser.awaitText("hive");
  }

  @Test
  void providersAndTheAuditLogAreShownAcrossTwoProxies(@TempDir Path files) throws Exception {
    try (FakeDirectory directory = FakeDirectory.start(files);
        FakeKeystone keystone = new FakeKeystone(InstantSource.system());
        ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      Path config = Files.createDirectories(files.resolve("data/etc")).resolve("proxy-server.toml");
      Files.writeString(
          config,
          WITH_PROVIDERS.formatted(directory.table(), silent.getLocalPort(), keystone.table()));
      int port = FreePorts.find(1).getFirst();
      String other = "127.0.0.1:" + port;
      try (UpMachine own =
          UpMachine.up(files.resolve("data"), Map.of("MARTLET_CLUSTER__CLUSTER__PROXIES", other))) {
        proxyUrl = own.url();
        url = own.server().await(UpCase.CONSOLE).group(1) + "/";
        browser.go(url + "#/users/audit/");
        keyboard.press("Open as admin:admin");
        browser.awaitText("Entries of " + other + " may be missing");
        try (MartletProcess proxy = proxy(config, port, files.resolve("audit"))) {
          proxy.await(Pattern.compile("ServerCommand ready"));
          manageAnExternalUser(SwiftClient.login("http://" + other, "ann", "password of ann"));
          searchTheAuditLog(other);
          browser.go(url + "#/users/users/admin:ann@corp");
          browser.awaitText("There are no access keys");
          browser.awaitNoText("New access key");
          tryKeystoneUpAndAway(keystone);
          noAccountIsListedWithItsPrefix();
          noScriptHasFailed();
          browser.forget();
        }
      }
    }
  }

  private void manageAnExternalUser(SwiftClient ann) throws IOException {
    SwiftClient.login(proxyUrl, "admin:admin", "admin").createContainer("lake");
    assertThat(ann.get("/lake").statusCode()).isEqualTo(403);
    keyboard.press("Identity providers");
    keyboard.press("staff");
    browser.awaitText("users of corp by its rules");
    keyboard.press("Choose policies");
    keyboard.press("readonly");
    confirm("Save");
    assertThat(ann.get("/lake").statusCode()).isEqualTo(204);

    keyboard.press("Identity providers");
    browser.awaitText("Works: ");
    browser.awaitText("Fails: ");
    Keyboard corp = keyboard.within("main section");
    corp.fill("User to try", "ann");
    corp.press("Try");
    browser.awaitText("admin:ann@corp");
    look("people-providers");
    corp.fill("User to sign out", "ann");
    corp.press("End sessions");
    confirm("End sessions");
    assertThat(ann.get("/lake").statusCode()).isEqualTo(401);
  }

  private void tryKeystoneUpAndAway(FakeKeystone keystone) throws Exception {
    TestKeystone.User kim = keystone.user("kim", keystone.project("photos"), "SwiftOperator");
    String login = kim.project().id() + ":" + kim.id();
    Keyboard section = keyboard.within("main section:last-of-type");
    String says = "document.querySelector(arguments[0])?.innerText.includes(arguments[1])";
    keyboard.press("Identity providers");
    browser.await(says, section.scope(), "Keystone");
    browser.await(says, section.scope(), "Works: ");
    section.fill("Token to try", keystone.token(kim));
    section.press("Try");
    browser.await(says, section.scope(), "Owns\n" + kim.project().id());
    look("people-keystone");
    section.press(login);
    browser.awaitText("Keystone gives its users their roles");
    keyboard.press("End temporary keys");
    confirm("End temporary keys");
    Waiting.await(
        "the revocation",
        () ->
            api("GET", "audit?outcome=done&text=" + kim.id(), "")
                .toString()
                .contains("session:Revoke"));

    keyboard.press("Identity providers");
    browser.await(says, section.scope(), "Works: ");
    keystone.isAway = true;
    keyboard.press("Check again");
    browser.await(says, section.scope(), "Fails: ");
    browser.await(says, "main section", "Works: ");
    browser.picture("people-keystone-away");
    assertThat(api("POST", "identity/check", "").path("providers").valueStream())
        .filteredOn(one -> !one.path("works").asBoolean())
        .extracting(one -> one.path("name").asString())
        .containsExactly("silent", "keystone");
  }

  /// In the shared cluster, the list also has what other classes make.
  private void noAccountIsListedWithItsPrefix() {
    keyboard.press("Accounts");
    browser.awaitText("Open an account");
    browser.await("document.querySelector('main table')?.innerText.includes('admin')");
    browser.awaitNoText("AUTH_");
  }

  private void searchTheAuditLog(String other) throws Exception {
    for (int i = 0; i < 50; i++) {
      SwiftClient.login("http://" + other, "admin:admin", "admin");
    }
    Waiting.await("the log-ins", () -> api("GET", "audit?kind=login&limit=50", "").has("next"));
    Waiting.await(
        "the entries of both proxies",
        () -> api("GET", "audit?text=ann@corp", "").path("entries").size() == 3);
    assertThat(api("GET", "audit", "").path("sources")).as("each process once").hasSize(2);
    assertThat(
            send("GET", "http://" + other + "/log/audit", "", BackendHeaders.SIGNATURE, "wrong")
                .statusCode())
        .isEqualTo(401);

    keyboard.press("Audit log");
    keyboard.press("Older entries");
    browser.awaitText("Newest entries");
    keyboard.fill("Any text", "ANN@corp");
    keyboard.press("Search");
    browser.await(
        "[...document.querySelectorAll('.entries b')].map(one => one.innerText).join() === arguments[0]",
        "session:Revoke,s3:ListBucket,auth:LogIn");
    browser.awaitNoText("may be missing");
    browser.type(".entries summary", Keys.ENTER);
    browser.awaitText("/api/v1/identity/revoke");
    look("people-audit");
  }

  private static MartletProcess proxy(Path config, int port, Path audit) {
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.put("MARTLET_PROXY_SERVER__LISTEN__BIND_IP", "127.0.0.1");
    variables.put("MARTLET_PROXY_SERVER__LISTEN__BIND_PORT", Integer.toString(port));
    variables.put("MARTLET_CLUSTER__AUDIT__DIRECTORY", audit.toString());
    return MartletProcess.start(variables, "proxy-server", config.toString());
  }

  private void confirm(String button) {
    keyboard.within("dialog").press(button);
    browser.await("!document.querySelector('dialog')");
  }

  private String copiedKey() {
    browser.awaitText("S3 clients such as aws need an access key");
    String key = (String) browser.await("document.querySelector('dialog input').value");
    confirm("Done");
    return key;
  }

  private int status(String user, String key, String path) throws IOException {
    return SwiftClient.login(proxyUrl, user, key).get(path).statusCode();
  }
}
