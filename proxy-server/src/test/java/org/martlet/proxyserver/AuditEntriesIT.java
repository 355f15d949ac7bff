package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.martlet.proxyserver.auth.operator.ClusterSignature;

/// What the audit log says about requests to each API.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AuditEntriesIT {
  private static final String POLICY =
      """
      {"Statement": [{"Sid": "Keep", "Effect": "Deny", "Principal": "*", "Action": "s3:DeleteObject",
        "Resource": "arn:aws:s3:::photos/kept*"}]}""";

  private ProxyFixture proxy;
  private S3Asker owner;
  private String token;

  @BeforeAll
  void start() throws Exception {
    proxy = new ProxyFixture("");
    owner = new S3Asker(proxy, proxy.port(), "test:tester", "testing");
    token = proxy.token("test:tester", "testing");
    owner.ask("PUT", "/photos", "");
    owner.ask("PUT", "/photos?policy", POLICY);
  }

  @BeforeEach
  void forget() {
    proxy.audited.clear();
  }

  @AfterEach
  void noEntryHasASecret() {
    assertThat(proxy.audited.toString()).doesNotContain("hush", "testing", token);
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  private int swift(String method, String path, String body, String... headers) throws Exception {
    String[] all =
        Stream.concat(Stream.of("X-Auth-Token", token), Stream.of(headers)).toArray(String[]::new);
    return proxy.ask(method, "/v1/AUTH_test" + path, body, all).statusCode();
  }

  private List<String> entries(String fields) {
    return proxy.audited.stream()
        .map(
            entry ->
                Stream.of(fields.split(" "))
                    .map(name -> entry.getOrDefault(name, "-").toString())
                    .collect(Collectors.joining(" ")))
        .toList();
  }

  @Test
  void ordinaryRequestsLeaveNoEntry() throws Exception {
    assertThat(
            List.of(
                swift("PUT", "/photos", ""),
                swift("PUT", "/photos/a", "a"),
                swift("HEAD", "/photos", ""),
                owner.ask("PUT", "/photos/b", "b", "x-amz-acl", "private").statusCode(),
                owner.ask("GET", "/photos/b", "").statusCode(),
                owner.ask("GET", "/photos?policy", "").statusCode(),
                swift("DELETE", "/photos/a", "")))
        .allMatch(status -> status < 300);
    swift("GET", "/photos/missing", "");
    proxy.ask("GET", "/api/v1/users", "", ClusterSignature.HEADER, ClusterSignature.ASKING);

    assertThat(proxy.audited).isEmpty();
  }

  @Test
  void bothApisNameAChangeAlike() throws Exception {
    swift("PUT", "/open", "", "X-Container-Read", ".r:*");
    owner.ask("PUT", "/open?acl", "", "x-amz-acl", "private");
    owner.ask("PUT", "/open/a", "a", "x-amz-acl", "public-read");
    swift("POST", "", "", "X-Account-Meta-Temp-URL-Key", "hush");

    assertThat(entries("outcome user client")).containsOnly("done test:tester 127.0.0.1");
    assertThat(entries("kind api key actions resource details"))
        .containsExactly(
            "change swift - [s3:CreateBucket, s3:PutBucketAcl] /AUTH_test/open {x-container-read=.r:*}",
            "change s3 test:tester [s3:PutBucketAcl] /AUTH_test/open {x-amz-acl=private}",
            "object s3 test:tester [s3:PutObjectAcl] /AUTH_test/open/a {x-amz-acl=public-read}",
            "change swift - [s3:ChangeAccount] /AUTH_test {x-account-meta-temp-url-key=...}");
  }

  @Test
  void onlyAnAcceptedDocumentIsShown() throws Exception {
    owner.ask("PUT", "/photos?policy", "aws_secret_access_key = hush");
    owner.ask("PUT", "/photos?policy", POLICY);

    assertThat(entries("outcome reason details"))
        .containsExactly("failed MalformedPolicy -", "done - {document=" + POLICY + "}");
  }

  @Test
  void eachRefusedKeyOfABulkRequestHasAnEntryWithTheRule() throws Exception {
    owner.ask(
        "POST",
        "/photos?delete",
        "<Delete><Object><Key>kept1</Key></Object><Object><Key>x</Key></Object><Object><Key>kept2</Key></Object></Delete>");
    swift(
        "POST",
        "?bulk-delete",
        "photos/kept3\nphotos/x\nphotos/kept4",
        "Content-Type",
        "text/plain");
    swift("DELETE", "/photos/kept5", "");

    assertThat(entries("kind user actions status reason"))
        .containsOnly("refusal test:tester [s3:DeleteObject] 403 policy, statement Keep");
    assertThat(entries("resource"))
        .map(path -> path.replace("/AUTH_test/photos/kept", ""))
        .containsExactlyInAnyOrder("1", "2", "3", "4", "5");
  }

  @Test
  void aNameThatIsNotProvedIsOnlyClaimed() throws Exception {
    new S3Asker(proxy, proxy.port(), "test:tester", "hush").ask("GET", "/photos/a", "");
    proxy.ask("GET", "/photos/a?AWSAccessKeyId=AKIA1&Signature=hush&Expires=1", "");
    proxy.ask("GET", "/v1/AUTH_test/photos/a", "", "X-Auth-Token", "hush");
    proxy.ask("GET", "/v1/AUTH_test/photos/a?temp_url_sig=hush&temp_url_expires=1", "");
    owner.ask("GET", "/photos/a", "", "x-amz-security-token", "hush");

    assertThat(entries("kind outcome user key")).containsOnly("refusal refused - -");
    assertThat(entries("claimed reason"))
        .containsExactly(
            "test:tester SignatureDoesNotMatch",
            "AKIA1 Request has expired",
            "- the token is not valid, or has expired",
            "- the TempURL is not valid, or has expired",
            "test:tester InvalidToken");
  }

  @Test
  void anotherTenantIsRefusedByName() throws Exception {
    String other = proxy.token("test2:tester2", "testing2");
    proxy.ask("POST", "/v1/AUTH_test", "", "X-Auth-Token", other);
    proxy.ask(
        "POST",
        "/api/v1/users",
        "{\"user\": \"test:new\", \"key\": \"hush\"}",
        "X-Auth-Token",
        other);

    assertThat(entries("kind api user actions"))
        .containsExactly(
            "login swift test2:tester2 [auth:LogIn]",
            "refusal swift test2:tester2 [s3:ChangeAccount]",
            "refusal json test2:tester2 [user:Create]");
    assertThat(entries("reason").getLast()).contains("owners of test");
  }

  @Test
  void failedAndThrottledLogInsAreRefusals() throws Exception {
    int status = 401;
    for (int i = 0; i < 50 && status == 401; i++) {
      status =
          proxy
              .ask("GET", "/auth/v1.0", "", "X-Auth-User", "test:eve", "X-Auth-Key", "hush" + i)
              .statusCode();
    }

    assertThat(entries("kind actions user claimed status"))
        .containsOnly("refusal [auth:LogIn] - test:eve 401", "refusal [auth:LogIn] - test:eve 429");
  }

  @Test
  void aSecretInThePlaceOfANameIsNotRecorded() throws Exception {
    proxy.ask("GET", "/auth/v1.0", "", "X-Auth-User", "hush", "X-Auth-Key", "test:tester");
    proxy.ask("POST", "/?Action=AssumeRoleWithLDAPIdentity&LDAPUsername=hush&LDAPPassword=a", "");
    new S3Asker(proxy, proxy.port(), "hush", "test:tester").ask("GET", "/photos", "");

    assertThat(entries("kind claimed")).containsExactly("refusal -", "refusal -", "refusal -");
  }

  @Test
  void refusedCallsOfStsShowNoPasswordAndNoToken() throws Exception {
    proxy.ask(
        "POST", "/?Action=AssumeRoleWithLDAPIdentity&LDAPUsername=a@b.org&LDAPPassword=hush", "");
    proxy.ask("POST", "/?Action=AssumeRoleWithWebIdentity&WebIdentityToken=hush", "");

    assertThat(entries("kind actions claimed"))
        .containsExactly(
            "refusal [sts:AssumeRoleWithLDAPIdentity] a@b.org",
            "refusal [sts:AssumeRoleWithWebIdentity] -");
  }
}
