package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The grants of a bucket's ACL and the roles of STS give no more than they do at Amazon.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AmazonGrantsIT {
  private static final String ROLE = "arn:aws:iam::test:role/";
  private static final String READ = "X-Container-Read";

  private ProxyFixture proxy;
  private S3Asker owner;
  private S3Asker guest;
  private S3Asker nobody;
  private String ownerToken;
  private String guestToken;

  @BeforeAll
  void start() throws Exception {
    proxy = new ProxyFixture("");
    owner = new S3Asker(proxy, proxy.port(), "test:tester", "testing");
    guest = new S3Asker(proxy, proxy.port(), "test2:tester2", "testing2");
    nobody = new S3Asker(proxy, proxy.port(), "", "");
    ownerToken = proxy.token("test:tester", "testing");
    guestToken = proxy.token("test2:tester2", "testing2");
    create("/roles");
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  private static void expect(int status, HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
  }

  private void create(String bucket, String... headers) throws Exception {
    expect(200, owner.ask("PUT", bucket, "", headers));
    expect(200, owner.ask("PUT", bucket + "/a", "secret"));
  }

  private HttpResponse<String> swift(String token, String method, String path, String... headers)
      throws Exception {
    List<String> all = new ArrayList<>(List.of(headers));
    all.addAll(List.of("X-Auth-Token", token));
    return proxy.ask(method, "/v1/AUTH_test" + path, "", all.toArray(String[]::new));
  }

  private void guestOnlyLists(String bucket) throws Exception {
    expect(200, guest.ask("GET", bucket, ""));
    expect(200, swift(guestToken, "GET", bucket));
    expect(403, guest.ask("GET", bucket + "/a", ""));
    expect(403, swift(guestToken, "GET", bucket + "/a"));
    expect(403, nobody.ask("GET", bucket + "/a", ""));
    assertThat(owner.ask("GET", bucket + "/a?acl", "").body()).doesNotContain(">READ<");
  }

  @ParameterizedTest
  @CsvSource({
    "/canned, x-amz-acl, public-read, 200",
    "/writable, x-amz-acl, public-read-write, 200",
    "/users, x-amz-acl, authenticated-read, 403",
    "/group, x-amz-grant-read, uri=http://acs.amazonaws.com/groups/global/AllUsers, 200",
    "/named, x-amz-grant-read, id=test2:tester2, 403",
    "/account, x-amz-grant-read, id=test2, 403"
  })
  void readOfABucketAllowsOnlyListing(String bucket, String header, String value, int anonymous)
      throws Exception {
    create(bucket, header, value);
    guestOnlyLists(bucket);
    expect(anonymous, nobody.ask("GET", bucket, ""));

    String document = owner.ask("GET", bucket + "?acl", "").body();
    expect(200, owner.ask("PUT", bucket + "?acl", "", "x-amz-acl", "private"));
    expect(200, owner.ask("PUT", bucket + "?acl", document));
    guestOnlyLists(bucket);

    String shown = swift(ownerToken, "HEAD", bucket).headers().firstValue(READ).orElseThrow();
    expect(204, swift(ownerToken, "POST", bucket, READ, shown));
    guestOnlyLists(bucket);
    assertThat(owner.ask("GET", bucket + "?acl", "").body()).isEqualTo(document);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"/all | .r:*,.rlistings", "/one | test2:tester2", "/signed | .authenticated"})
  void anAclOfSwiftKeepsItsMeaningUntilItIsReplaced(String bucket, String acl) throws Exception {
    create(bucket);
    expect(204, swift(ownerToken, "POST", bucket, READ, acl));
    expect(200, guest.ask("GET", bucket + "/a", ""));

    expect(200, owner.ask("PUT", bucket + "?acl", owner.ask("GET", bucket + "?acl", "").body()));
    assertThat(swift(ownerToken, "HEAD", bucket).headers().firstValue(READ)).contains(acl);

    expect(200, owner.ask("PUT", bucket + "?acl", "", "x-amz-acl", "public-read"));
    guestOnlyLists(bucket);
  }

  @ParameterizedTest
  @ValueSource(strings = {".r:*", ".r:example.com", ".rlistings", ".s3:.r:*"})
  void anElementOfSwiftIsNoGranteeOfABucket(String id) throws Exception {
    expect(400, owner.ask("PUT", "/roles?acl", "", "x-amz-grant-read", "id=" + id));
  }

  @Test
  void granteesLinkToNothingThatTheyCannotRead() throws Exception {
    create("/inbox", "x-amz-grant-write", "id=test2", "x-amz-grant-read", "id=test2");
    expect(201, swift(guestToken, "PUT", "/inbox/plain"));
    expect(403, swift(guestToken, "PUT", "/inbox/link", "X-Symlink-Target", "roles/a"));
    expect(403, swift(guestToken, "PUT", "/inbox/joined", "X-Object-Manifest", "inbox/a"));

    expect(204, swift(ownerToken, "POST", "/inbox", "X-Container-Write", "test2"));
    expect(201, swift(guestToken, "PUT", "/inbox/link", "X-Symlink-Target", "roles/a"));
  }

  private record Key(String id, String secret, String token) {}

  private HttpResponse<String> assume(Key signer, String arn) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return new AdminSender(proxy, signer.id, signer.secret, signer.token)
          .send(http, "sts POST / Version=2011-06-15&Action=AssumeRole&RoleArn=" + arn);
    }
  }

  private HttpResponse<String> assume(String arn) throws Exception {
    return assume(new Key("test:tester", "testing", ""), arn);
  }

  private static Key key(HttpResponse<String> issued) {
    expect(200, issued);
    String[] parts = issued.body().split("</?(AccessKeyId|SecretAccessKey|SessionToken)>");
    return new Key(parts[1], parts[3], parts[5]);
  }

  private HttpResponse<String> send(Key key, String method) throws Exception {
    return new S3Asker(proxy, proxy.port(), key.id, key.secret)
        .ask(method, "/roles/a", "", "x-amz-security-token", key.token);
  }

  @ParameterizedTest
  @ValueSource(strings = {"readonly", "team/readonly", "AmazonS3ReadOnlyAccess"})
  void aRoleThatNamesAPolicyLimitsTheKeyAndItsSuccessors(String role) throws Exception {
    Key first = key(assume(ROLE + role));
    for (Key key :
        List.of(first, key(assume(first, ROLE + "any")), key(assume(first, ROLE + "readwrite")))) {
      expect(200, send(key, "GET"));
      expect(403, send(key, "PUT"));
    }
  }

  private void allow(String action) throws Exception {
    String policy =
        "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"%s\",\"Resource\":\"*\"}}"
            .formatted(action);
    assertThat(
            proxy
                .ask("PUT", "/api/v1/policies/own", policy, "X-Auth-Token", ownerToken)
                .statusCode())
        .isBetween(200, 204);
  }

  @Test
  void aKeyFollowsThePolicyOfItsRole() throws Exception {
    allow("s3:GetObject");
    Key key = key(assume(ROLE + "own"));
    expect(200, send(key, "GET"));
    allow("s3:ListBucket");
    expect(403, send(key, "GET"));

    expect(204, proxy.ask("DELETE", "/api/v1/policies/own", "", "X-Auth-Token", ownerToken));
    assertThat(send(key, "GET").body()).contains("InvalidToken");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {ROLE + "auditor", ROLE + "ReadOnly", ROLE + "readonly/", "arn:aws:iam::1:reader"})
  void aRoleThatMeansNothingIsRefused(String arn) throws Exception {
    HttpResponse<String> refusal = assume(arn);
    expect(403, refusal);
    assertThat(refusal.body()).contains("AccessDenied", "role/any");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ROLE + "any", "arn:xxx:xxx:xxx:xxxx"})
  void aPlaceholderLeavesTheRightsOfTheSigner(String arn) throws Exception {
    expect(200, send(key(assume(arn)), "PUT"));
  }
}
