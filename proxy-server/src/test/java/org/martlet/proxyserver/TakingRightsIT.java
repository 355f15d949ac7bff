package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.json.Json;
import tools.jackson.databind.JsonNode;

/// What takes rights away has the same guards and effects in all three APIs that administer.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TakingRightsIT {
  private static final String SECRET = "first-secret";
  private static final String IAM = "iam POST / Version=2010-05-08&Action=";
  private static final String ALLOW =
      "{'Statement':[{'Effect':'Allow','Action':['s3:*'],'Resource':['arn:aws:s3:::*']}]}";
  private static final String USERS =
      "[[tempauth.user]]\naccount = 'test'\nuser = 'root'\nkey = 'password'\ngroups = ['.admin', '.reseller_admin']\n"
          + forSixteen("[[tempauth.user]]\naccount = 'crowd'\nuser = 'user%d'\nkey = 'password'\n");

  private final HttpClient http = HttpClient.newHttpClient();
  private ProxyFixture proxy;
  private AdminSender root;
  private AdminSender owner;

  @BeforeAll
  void start() throws Exception {
    proxy = new ProxyFixture(USERS);
    root = adminKey("test:root", "password");
    owner = adminKey("test:tester", "testing");
    swift("PUT", "AUTH_test/open");
  }

  @AfterAll
  void stop() {
    http.close();
    proxy.close();
  }

  /// A bucket records sixteen grantees of its objects.
  private static String forSixteen(String format) {
    return IntStream.range(0, 16).mapToObj(format::formatted).collect(Collectors.joining());
  }

  private AdminSender adminKey(String login, String password) throws Exception {
    var token = new AdminSender(proxy, "", "", proxy.token(login, password));
    JsonNode key = Json.MAPPER.readTree(ok(token, "martlet POST keys {'admin':true}"));
    return new AdminSender(
        proxy, key.path("access_key_id").asString(), key.path("secret_access_key").asString(), "");
  }

  private String ok(AdminSender by, String line) throws Exception {
    HttpResponse<String> response = by.send(http, line);
    assertThat(response.statusCode()).as("%s: %s", line, response.body()).isLessThan(300);
    return response.body();
  }

  private int status(AdminSender by, String line) throws Exception {
    return by.send(http, line).statusCode();
  }

  private void swift(String method, String path, String... headers) throws Exception {
    String[] token = {"X-Auth-Token", proxy.token("test:root", "password")};
    var response =
        proxy.ask(method, "/v1/" + path, "", ObjectArrays.concat(token, headers, String.class));
    assertThat(response.statusCode()).as(response.body()).isLessThan(300);
  }

  private static String addUser(String name) {
    return "mc* PUT add-user?accessKey=%s {'secretKey':'%s','status':'enabled'}"
        .formatted(name, SECRET);
  }

  private AdminSender user(String name) throws Exception {
    ok(owner, addUser(name));
    return new AdminSender(proxy, name, SECRET, "");
  }

  private int lists(String name) throws Exception {
    return proxy
        .ask("HEAD", "/v1/AUTH_test/open", "", "X-Auth-Token", proxy.token("test:" + name, SECRET))
        .statusCode();
  }

  @Test
  void anOwnerEndsNoKeyThatItCouldNotMake() throws Exception {
    ok(root, "martlet POST users {'user':'test:star','key':'password','groups':['vip']}");
    for (AdminSender holder : List.of(root, adminKey("test:star", "password"))) {
      String key = "keys/" + holder.id();
      assertThat(
              List.of(
                  status(owner, "martlet POST " + key + "/disable?force=true"),
                  status(owner, "martlet DELETE " + key + "?force=true"),
                  status(owner, "mc DELETE delete-service-account?accessKey=" + holder.id())))
          .containsOnly(403);
      ok(holder, "martlet GET keys");
    }
  }

  @Test
  void aPolicyThatDeniesAdministrationHoldsInEveryApi() throws Exception {
    AdminSender barred = user("barred");
    ok(owner, "martlet PUT keys/robot {'user':'test:barred','secret_access_key':'robot-secret'}");
    ok(owner, "martlet POST keys/robot/disable");
    ok(
        owner,
        "mc PUT add-canned-policy?name=no {'Statement':[{'Effect':'Deny','Action':['admin:*']}]}");
    ok(owner, "mc* POST idp/builtin/policy/attach {'user':'barred','policies':['no']}");
    assertThat(
            List.of(
                status(barred, "martlet POST keys/robot/enable"),
                status(barred, "martlet DELETE keys/robot"),
                status(barred, "mc DELETE delete-service-account?accessKey=robot"),
                status(barred, IAM + "DeleteAccessKey&AccessKeyId=robot")))
        .containsOnly(403);
  }

  @ParameterizedTest
  @CsvSource({
    "reader, AUTH_test/read, X-Container-Read, AUTH_test/read",
    "writer, AUTH_test/written, X-Container-Write, AUTH_test/written",
    "guest, AUTH_test2/far, X-Container-Read, another account"
  })
  void aNewUserDoesNotInheritAnAcl(String name, String bucket, String header, String named)
      throws Exception {
    swift("PUT", bucket, header, "test:" + name);
    user(name);
    ok(owner, "mc DELETE remove-user?accessKey=" + name);
    for (String creation :
        List.of(
            addUser(name),
            IAM + "CreateUser&UserName=" + name,
            "martlet POST users {'user':'test:" + name + "'}")) {
      HttpResponse<String> refusal = owner.send(http, creation);
      assertThat(refusal.statusCode()).isBetween(400, 409);
      assertThat(refusal.body()).contains("There was a user", named).doesNotContain("far");
    }
    swift("POST", bucket, header, "test");
    user(name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          arn|true|'Effect':'Allow','Principal':{'AWS':'arn:aws:iam::test:user/arn'}
          spared|true|'Effect':'Deny','NotPrincipal':{'AWS':'arn:aws:iam::test:user/spared'}
          ident|true|'Effect':'Allow','Principal':'*','Condition':{'StringEquals':{'aws:userid':'test:ident'}}
          denied|false|'Effect':'Deny','Principal':{'AWS':'arn:aws:iam::test:user/denied'}
          anybody|false|'Effect':'Allow','Principal':'*'
          """)
  void aNewUserDoesNotInheritABucketPolicy(String name, boolean isRefused, String statement)
      throws Exception {
    user(name);
    swift("PUT", "AUTH_test/of-" + name);
    String policy =
        "{'Statement':[{%s,'Action':'s3:GetObject','Resource':'arn:aws:s3:::of-%s/*'}]}"
            .formatted(statement, name);
    ok(owner, "s3 PUT /of-" + name + "?policy= " + policy);
    ok(owner, "martlet DELETE users/test:" + name);
    String creation = "martlet POST users {'user':'test:" + name + "'%s}";
    assertThat(status(owner, creation.formatted(""))).isEqualTo(isRefused ? 409 : 201);
    if (isRefused) {
      assertThat(status(owner, creation.formatted(",'keep_access_keys':true"))).isEqualTo(403);
      ok(root, creation.formatted(",'keep_access_keys':true"));
    }
  }

  private void configure(String name, String password) throws Exception {
    String table = "[[tempauth.user]]\naccount = 'test'\nuser = '%s'\nkey = '%s'\n";
    proxy.reload(USERS + table.formatted(name, password));
  }

  @Test
  void aNewUserInheritsNothingFromAUserOfTheConfiguration() throws Exception {
    configure("filed", SECRET);
    swift("PUT", "AUTH_test/filed", "X-Container-Read", "test:filed");
    ok(owner, "mc* POST idp/builtin/policy/attach {'user':'filed','policies':['readwrite']}");
    assertThat(lists("filed")).isEqualTo(204);
    proxy.reload(USERS);

    assertThat(owner.send(http, addUser("filed")).body()).contains("martlet users remove");
    ok(root, "martlet DELETE users/test:filed");
    assertThat(owner.send(http, addUser("filed")).body()).contains("AUTH_test/filed");
    swift("DELETE", "AUTH_test/filed");
    user("filed");
    assertThat(lists("filed")).isEqualTo(403);
  }

  @Test
  void aUserOfTheConfigurationKeepsItsKeysWithANewPasswordAndAsAStoredUser() throws Exception {
    configure("moved", SECRET);
    AdminSender moved = adminKey("test:moved", SECRET);
    configure("moved", "another password");
    ok(moved, "martlet GET keys");
    proxy.reload(USERS);
    ok(root, "martlet POST users {'user':'test:moved','keep_access_keys':true}");
    ok(moved, "martlet GET keys");
  }

  @Test
  void anOperatorHasANameRememberedOfWhichTheClusterKnowsNothing() throws Exception {
    swift("PUT", "AUTH_test/unseen", "X-Container-Read", "test:unseen");
    assertThat(status(root, "martlet DELETE users/test:unseen")).isEqualTo(404);
    assertThat(status(owner, "martlet DELETE users/test:unseen?force=true")).isEqualTo(404);
    ok(root, "martlet DELETE users/test:unseen?force=true");
    assertThat(owner.send(http, addUser("unseen")).body()).contains("AUTH_test/unseen");
  }

  @Test
  void aNewUserDoesNotInheritTheAclOfAnObject() throws Exception {
    user("single");
    ok(owner, "s3 PUT /open/file miaow");
    ok(
        owner,
        "s3 PUT /open/file?acl= <AccessControlPolicy><AccessControlList><Grant><Grantee xmlns:xsi='http://www.w3.org/2001/XMLSchema-instance' xsi:type='CanonicalUser'><ID>test:single</ID></Grantee><Permission>READ</Permission></Grant></AccessControlList></AccessControlPolicy>");
    ok(owner, "martlet DELETE users/test:single");
    assertThat(owner.send(http, addUser("single")).body()).contains("AUTH_test/open");
  }

  @ParameterizedTest
  @CsvSource({"AUTH_test, late, AUTH_test/crowd", "AUTH_test2, visitor, another account"})
  void aNewUserDoesNotInheritAGrantThatABucketHadNoRoomToRecord(
      String account, String name, String named) throws Exception {
    swift("PUT", account + "/crowd");
    String creation = "martlet POST users {'user':'test:" + name + "'}";
    ok(owner, creation);
    S3Asker keeper =
        account.equals("AUTH_test")
            ? new S3Asker(proxy, proxy.port(), "test:tester", "testing")
            : new S3Asker(proxy, proxy.port(), "test2:tester2", "testing2");
    String readers = forSixteen("id=crowd:user%d,") + "id=test:" + name;
    assertThat(keeper.ask("PUT", "/crowd/file", "x", "x-amz-grant-read", readers).statusCode())
        .isEqualTo(200);
    ok(owner, "martlet DELETE users/test:" + name);

    HttpResponse<String> refusal = owner.send(http, creation);

    swift("DELETE", account + "/crowd/file");
    swift("DELETE", account + "/crowd");
    assertThat(refusal.statusCode()).isEqualTo(409);
    assertThat(refusal.body()).contains("There was a user", named);
    ok(owner, creation);
  }

  @Test
  void aGroupThatMcDisablesLocksItsMembersOut() throws Exception {
    AdminSender member = user("locked");
    ok(owner, "mc* POST idp/builtin/policy/attach {'user':'locked','policies':['consoleAdmin']}");
    ok(owner, "mc PUT update-group-members {'group':'interns','members':['locked']}");
    ok(root, "martlet POST groups/interns/disable");
    assertThat(lists("locked")).isEqualTo(204);

    ok(root, "mc PUT set-group-status?group=interns&status=disabled");
    ok(root, "martlet POST groups/interns/disable");
    assertThat(lists("locked")).isEqualTo(403);
    assertThat(
            List.of(
                status(member, addUser("friend")),
                status(member, "martlet POST keys"),
                status(member, "martlet POST keys/locked/disable?force=true"),
                status(member, "martlet DELETE keys/locked?force=true")))
        .containsOnly(403);
    assertThat(ok(owner, "martlet GET groups/interns")).contains("\"locks_out\":true");

    String join = "mc PUT update-group-members {'group':'interns','members':['%s']}";
    assertThat(status(owner, join.formatted("tester"))).isEqualTo(409);

    ok(root, "martlet POST groups/interns/enable");
    assertThat(lists("locked")).isEqualTo(204);
    String disabled = join.formatted("mistyped").replace("}", ",'groupStatus':'disabled'}");
    assertThat(status(root, disabled)).isEqualTo(404);
    assertThat(lists("locked")).isEqualTo(204);

    ok(root, "mc PUT set-group-status?group=interns&status=disabled");
    ok(root, join.formatted("locked").replace("}", ",'isRemove':true}"));
    ok(root, "mc PUT update-group-members {'group':'interns','isRemove':true}");
    ok(root, join.formatted("locked"));
    assertThat(lists("locked")).isEqualTo(204);
  }

  @Test
  void aResetPasswordNoLongerSigns() throws Exception {
    AdminSender before = user("reset");
    ok(owner, "martlet POST users/test:reset/key {'key':'second-secret'}");
    assertThat(status(before, "martlet GET keys")).isIn(401, 403);
    var second = new AdminSender(proxy, "reset", "second-secret", "");
    ok(second, "martlet GET keys");

    String made =
        Json.MAPPER.readTree(ok(root, "martlet POST users/test:reset/key")).path("key").asString();
    assertThat(status(second, "martlet GET keys")).isIn(401, 403);
    ok(new AdminSender(proxy, "reset", made, ""), "martlet GET keys");
  }

  @Test
  void everyViewShowsWhatGivesAUserRights() throws Exception {
    user("shown");
    ok(owner, "mc PUT update-group-members {'group':'staff','members':['shown']}");
    ok(owner, "martlet PUT users/test:shown/policies/own " + ALLOW);
    String groups = "\"member_of\":[\"staff\"]";
    assertThat(ok(owner, "martlet GET users?of=test:shown")).contains(groups);
    assertThat(ok(owner, "martlet PUT users/test:shown/groups {'groups':[]}")).contains(groups);
    assertThat(ok(owner, "martlet GET users/test:shown"))
        .contains(groups, "\"inline_policies\":[\"own\"]");
    assertThat(ok(owner, "mc GET user-info?accessKey=shown")).contains("inline:user:shown:own");
    assertThat(ok(owner, "mc GET info-canned-policy?name=inline:user:shown:own")).contains("s3:*");
    ok(
        owner,
        "mc PUT set-user-or-group-policy?isGroup=false&policyName=inline:user:shown:own&userOrGroup=shown");
  }
}
