package org.martlet.proxyserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.PercentCoding;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Amazon's IAM API at a proxy in this process. `IamClientsIT` has the real clients.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IamIT {
  private static final String ARN = "arn:aws:iam::619096743583:";
  private static final String FULL = "&PolicyArn=arn:aws:iam::aws:policy/AmazonS3FullAccess";
  private static final String READS =
      "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"s3:GetObject\",\"Resource\":\"arn:aws:s3:::box/*\"}}";

  private ProxyFixture proxy;
  private S3Asker owner;

  @BeforeAll
  void start() throws Exception {
    proxy =
        new ProxyFixture(
            "[[tempauth.user]]\naccount = 'test'\nuser = 'root'\nkey = 'testing'\ngroups = ['.reseller_admin']\n");
    owner = adminKey("test:tester", "testing");
    owner.ask("PUT", "/box", "");
    owner.ask("PUT", "/box/o", "content");
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  @Test
  void aUserGetsRightsAndLosesThem() throws Exception {
    assertThat(ok("CreateUser&UserName=ann&Path=/a/", "Arn")).containsExactly(ARN + "user/ann");
    refused("EntityAlreadyExists", owner, "CreateUser&UserName=ann");
    S3Asker ann = newKey("&UserName=ann");
    assertThat(reads(ann)).isFalse();
    ok("CreateGroup&GroupName=staff");
    ok("PutGroupPolicy&GroupName=staff&PolicyName=p&PolicyDocument=" + READS);
    refused("DeleteConflict", owner, "DeleteGroup&GroupName=staff");
    refused("NoSuchEntity", owner, "AddUserToGroup&GroupName=stuff&UserName=ann");
    ok("AddUserToGroup&GroupName=staff&UserName=ann");
    assertThat(ok("GetGroup&GroupName=staff", "Path")).containsExactly("/", "/a/");
    assertThat(reads(ann)).isTrue();
    refused("NoSuchEntity", owner, "DeleteAccessKey&AccessKeyId=" + ann.login());
    ok("UpdateAccessKey&UserName=ann&Status=Inactive&AccessKeyId=" + ann.login());
    assertThat(reads(ann)).isFalse();
    assertThat(ok("GetAccessKeyLastUsed&AccessKeyId=" + ann.login(), "UserName"))
        .containsExactly("ann");

    ok("RemoveUserFromGroup&GroupName=staff&UserName=ann");
    refused("DeleteConflict", owner, "DeleteUser&UserName=ann");
    ok("DeleteAccessKey&UserName=ann&AccessKeyId=" + ann.login());
    ok("DeleteUser&UserName=ann");
    refused("NoSuchEntity", owner, "GetUser&UserName=ann");
    assertThat(proxy.audited.toString())
        .contains("user:Create", "key:Revoke")
        .doesNotContain(ann.key());
  }

  @Test
  void aPolicyKeepsItsNewestVersion() throws Exception {
    String policy = "&PolicyArn=" + ARN + "policy/a/p";
    String next = READS.replace("box/", "other/a b");
    ok("CreatePolicy&PolicyName=p&Path=/a/&PolicyDocument=" + READS);
    refused("NotImplemented", owner, "CreatePolicyVersion&PolicyDocument=" + next + policy);
    ok("CreatePolicyVersion&SetAsDefault=true&PolicyDocument=" + next + policy);
    assertThat(ok("GetPolicyVersion&VersionId=v2" + policy, "Document"))
        .map(PercentCoding::decode)
        .containsExactly(next);
    refused("NoSuchEntity", owner, "SetDefaultPolicyVersion&VersionId=v1" + policy);
    ok("DeletePolicyVersion&VersionId=v1" + policy);
    refused("DeleteConflict", owner, "DeletePolicyVersion&VersionId=v2" + policy);
    ok("AttachUserPolicy&UserName=tester" + policy);
    refused("DeleteConflict", owner, "DeletePolicy" + policy);
    ok("DetachUserPolicy&UserName=tester" + policy);
    refused("NoSuchEntity", owner, "DetachUserPolicy&UserName=tester" + policy);
    ok("DeletePolicy&PolicyArn=arn:aws:iam::test:policy/a/p");
  }

  @ParameterizedTest
  @ValueSource(strings = {"User", "Group"})
  void pagesHaveEachEntryOfAPathOnce(String kind) throws Exception {
    for (String name : List.of("a&Path=/in/", "b", "c&Path=/in/deep/")) {
      ok("Create" + kind + "&" + kind + "Name=" + name);
    }
    List<String> names = new ArrayList<>();
    for (List<String> marker = List.of(""); !marker.isEmpty(); ) {
      String page =
          ok(
              "List"
                  + kind
                  + "s&PathPrefix=/in/&MaxItems=1&Marker="
                  + PercentCoding.encode(marker.getFirst()));
      assertThat(texts(page, "Arn")).hasSizeLessThan(2);
      names.addAll(texts(page, kind + "Name"));
      marker = texts(page, "Marker");
    }
    assertThat(names).containsExactly("a", "c");
  }

  @Test
  void onlyAdminKeysActAndOnlyInTheirAccount() throws Exception {
    ok("CreateUser&UserName=bob");
    ok("AttachUserPolicy&UserName=bob" + FULL);
    S3Asker bob = newKey("&UserName=bob");
    assertThat(reads(bob)).isTrue();
    refused("AccessDenied", bob, "CreateAccessKey");
    refused("AccessDenied", key("test:tester", "testing"), "ListUsers");
    refused("SignatureDoesNotMatch", key(owner.login(), "wrong"), "ListUsers");
    assertThat(proxy.ask("GET", "/?Action=ListUsers", "").statusCode()).isEqualTo(403);
    assertThat(call(newKey(""), "ListUsers").body()).contains("bob");

    S3Asker stranger = adminKey("test2:tester2", "testing2");
    refused("NoSuchEntity", stranger, "CreateAccessKey&UserName=test:bob");
    refused("NoSuchEntity", stranger, "GetAccessKeyLastUsed&AccessKeyId=" + bob.login());
  }

  @ParameterizedTest
  @CsvSource({
    "AccessDenied, CreateAccessKey&UserName=root",
    "NoSuchEntity, AddUserToGroup&UserName=tester&GroupName=.reseller_admin",
    "NoSuchEntity, GetPolicy&PolicyArn=arn:aws:iam::aws:policy/AdministratorAccess",
    "NoSuchEntity, ListAccessKeys&UserName=nobody",
    "NoSuchEntity, GetUserPolicy&UserName=tester&PolicyName=none",
    "NotImplemented, CreateRole&RoleName=a",
    "NotImplemented, CreateLoginProfile&UserName=tester",
    "NotImplemented, UpdateUser&UserName=tester&NewUserName=a",
    "MalformedPolicyDocument, CreatePolicy&PolicyName=q&PolicyDocument={}",
    "UnmodifiableEntity, DeletePolicy" + FULL,
    "ValidationError, CreateUser&UserName=a/b",
    "ValidationError, ListUsers&MaxItems=0",
    "MissingParameter, DeleteUser"
  })
  void refusalsHaveAmazonsCodes(String code, String form) throws Exception {
    refused(code, owner, form);
  }

  private static boolean reads(S3Asker key) throws Exception {
    return key.ask("GET", "/box/o", "").statusCode() == 200;
  }

  private S3Asker adminKey(String login, String password) throws Exception {
    JsonNode made =
        JsonMapper.shared()
            .readTree(
                proxy
                    .ask(
                        "POST",
                        "/api/v1/keys",
                        "{\"admin\": true}",
                        "X-Auth-Token",
                        proxy.token(login, password))
                    .body());
    return key(made.get("access_key_id").asString(), made.get("secret_access_key").asString());
  }

  private S3Asker newKey(String user) throws Exception {
    String made = ok("CreateAccessKey" + user);
    return key(texts(made, "AccessKeyId").getFirst(), texts(made, "SecretAccessKey").getFirst());
  }

  private S3Asker key(String id, String secret) {
    return new S3Asker(proxy, proxy.port(), id, secret);
  }

  private List<String> ok(String form, String element) throws Exception {
    return texts(ok(form), element);
  }

  private String ok(String form) throws Exception {
    HttpResponse<String> response = call(owner, form);
    assertThat(response.statusCode()).as("%s: %s", form, response.body()).isEqualTo(200);
    return response.body();
  }

  private void refused(String code, S3Asker key, String form) throws Exception {
    assertThat(call(key, form).body()).as(form).contains("<Code>" + code + "</Code>");
  }

  private static List<String> texts(String xml, String element) {
    return Pattern.compile("<" + element + ">([^<]*)")
        .matcher(xml)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private HttpResponse<String> call(S3Asker key, String form) throws Exception {
    String body = "Version=2010-05-08&Action=" + form;
    String time = Instant.now().toString().replaceAll("[-:]|\\.\\d+", "");
    String scope = time.substring(0, 8) + "/us-east-1/iam/aws4_request";
    String canonical =
        "POST\n/\n\nhost:127.0.0.1:%d\nx-amz-date:%s\n\nhost;x-amz-date\n%s"
            .formatted(proxy.port(), time, Hashing.sha256().hashString(body, UTF_8));
    byte[] secret = ("AWS4" + key.key()).getBytes(UTF_8);
    for (String step : scope.split("/", -1)) {
      secret = Hashing.hmacSha256(secret).hashString(step, UTF_8).asBytes();
    }
    String signed =
        "AWS4-HMAC-SHA256\n%s\n%s\n%s"
            .formatted(time, scope, Hashing.sha256().hashString(canonical, UTF_8));
    String authorization =
        "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=host;x-amz-date, Signature=%s"
            .formatted(key.login(), scope, Hashing.hmacSha256(secret).hashString(signed, UTF_8));
    return proxy.ask(
        "POST",
        "/",
        body,
        "Content-Type",
        "application/x-www-form-urlencoded",
        "x-amz-date",
        time,
        "Authorization",
        authorization);
  }
}
