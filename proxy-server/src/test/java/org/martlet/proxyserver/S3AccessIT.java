package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Who reaches which bucket through the S3 API, at its own port.
class S3AccessIT {
  private static final String[] PUBLIC = {"x-amz-acl", "public-read"};
  private static final String GROUPS = "http://acs.amazonaws.com/groups/global/";
  private static final String OWNER = "x-amz-expected-bucket-owner";

  private int port;
  private ProxyFixture proxy;
  private S3Asker nobody;
  private S3Asker tester;
  private S3Asker other;

  @BeforeEach
  void start() throws Exception {
    start("");
  }

  private void start(String more) throws Exception {
    proxy = ProxyFixture.withS3Port("domains = [\"s3.test\"]\n" + more);
    port = proxy.s3Port();
    nobody = new S3Asker(proxy, port, "", "");
    tester = new S3Asker(proxy, port, "test:tester", "testing");
    other = new S3Asker(proxy, port, "test2:tester2", "testing2");
  }

  @AfterEach
  void stop() {
    proxy.close();
  }

  private static void expect(HttpResponse<String> answer, int status, String text) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
  }

  /// Creates a bucket whose objects everybody may read, which no ACL of S3 allows.
  private void publish(S3Asker owner, String bucket) throws Exception {
    expect(owner.ask("PUT", bucket, "", PUBLIC), 200, "");
    String token =
        owner == other
            ? proxy.token("test2:tester2", "testing2")
            : proxy.token("test:tester", "testing");
    String account = owner == other ? "/v1/AUTH_test2" : "/v1/AUTH_test";
    String[] acl = {"X-Auth-Token", token, "X-Container-Read", ".r:*,.rlistings"};
    expect(proxy.ask("POST", account + bucket, "", acl), 204, "");
  }

  @Test
  void everybodyReadsAPublicBucketAndNoOther() throws Exception {
    publish(tester, "/open");
    expect(tester.ask("PUT", "/shut", ""), 200, "");
    for (String bucket : new String[] {"/open", "/shut"}) {
      expect(tester.ask("PUT", bucket + "/a", "hello"), 200, "");
    }
    expect(nobody.ask("GET", "/open/a", ""), 200, "hello");
    expect(nobody.ask("HEAD", "/open/a", ""), 200, "");
    expect(nobody.ask("HEAD", "/open", ""), 200, "");
    expect(nobody.ask("GET", "/open?list-type=2", ""), 200, "<Key>a</Key>");
    expect(nobody.ask("GET", "/open/none", ""), 404, "NoSuchKey");
    String host = "GET /a HTTP/1.1\r\nHost: open.s3.test\r\nConnection: close\r\n\r\n";
    assertThat(proxy.rawAt(port, host, false)).startsWith("HTTP/1.1 200").endsWith("hello");

    for (String path : new String[] {"/shut/a", "/shut", "/none/a", "/none", "/", "/open?acl"}) {
      expect(nobody.ask("GET", path, ""), 403, "AccessDenied");
    }
    expect(nobody.ask("PUT", "/open/a", "bad"), 403, "AccessDenied");
    expect(nobody.ask("DELETE", "/open/a", ""), 403, "AccessDenied");
    expect(nobody.ask("PUT", "/open", ""), 403, "AccessDenied");
    expect(nobody.ask("POST", "/open/b?uploads", ""), 403, "AccessDenied");
    expect(nobody.ask("GET", "/open/a?response-content-type=text/html", ""), 400, "anonymous");
  }

  @Test
  void theOwnPortHasNothingOfSwift() throws Exception {
    assertThat(nobody.ask("GET", "/healthcheck", "").body()).isEqualTo("OK");
    expect(nobody.ask("GET", "/info", ""), 403, "AccessDenied");
    String[] login = {"X-Auth-User", "test:tester", "X-Auth-Key", "testing"};
    expect(nobody.ask("GET", "/auth/v1.0", "", login), 403, "AccessDenied");
    String[] token = {"X-Auth-Token", proxy.token("test:tester", "testing")};
    expect(nobody.ask("GET", "/v1/AUTH_test", "", token), 403, "AccessDenied");
    expect(nobody.ask("OPTIONS", "/v1/AUTH_test", ""), 400, "BadRequest");
  }

  @Test
  void thePathsOfOtherApisHideNoBucketAndNoKey() throws Exception {
    S3Asker owner = new S3Asker(proxy, proxy.port(), "test:tester", "testing");
    S3Asker browser = new S3Asker(proxy, proxy.port(), "", "");
    publish(owner, "/open");
    for (String name : "ready healthcheck info crossdomain.xml auth api endpoints".split(" ")) {
      expect(owner.ask("PUT", "/" + name, "", PUBLIC), 200, "");
      expect(owner.ask("PUT", "/" + name + "/a", "hello", PUBLIC), 200, "");
      expect(owner.ask("GET", "/" + name, ""), 200, "<Key>a</Key>");
      expect(browser.ask("GET", "/" + name + "?list-type=2", ""), 200, "<Key>a</Key>");
      expect(browser.ask("GET", "/" + name + "/a?1699999999", ""), 200, "hello");
      String get = "GET /" + name + " HTTP/1.1\r\nHost: open.s3.test\r\nConnection: close\r\n\r\n";
      assertThat(proxy.raw(get, false)).contains("<Code>NoSuchKey</Code>");
    }
    expect(browser.ask("GET", "/healthcheck", ""), 200, "OK");
    String probe = "GET /healthcheck HTTP/1.1\r\nHost: proxy1.s3.test\r\nConnection: close\r\n\r\n";
    assertThat(proxy.raw(probe, false)).startsWith("HTTP/1.1 200").endsWith("OK");
    expect(browser.ask("GET", "/info", "", "X-Amz-Cf-Id", "of-a-cdn"), 200, "\"swift\"");
    expect(browser.ask("GET", "/api/v1/keys", ""), 401, "");
    assertThat(browser.ask("GET", "/ready", "").body()).doesNotContain("<");
    String[] login = {"X-Auth-User", "test:tester", "X-Auth-Key", "testing"};
    assertThat(browser.ask("GET", "/auth//v1.0", "", login).headers().map())
        .containsKey("x-auth-token");
  }

  @Test
  void callsOfMinioAndStsAreToldWhatTheyAre() throws Exception {
    S3Asker browser = new S3Asker(proxy, proxy.port(), "", "");
    expect(tester.ask("GET", "/minio/admin/v3/info", ""), 501, "MinIO's own API");
    expect(tester.ask("PUT", "/minio/admin/v3/set-bucket-quota", "{}"), 501, "MinIO's own API");
    expect(browser.ask("GET", "/minio/v2/metrics/cluster", ""), 501, "MinIO's own API");
    expect(browser.ask("GET", "/minio/health/ready", ""), 503, "starting");
    expect(tester.ask("GET", "/b?events=s3:ObjectCreated:*&ping=10&suffix=", ""), 501, "mc watch");
    String[] form = {
      "Content-Type", "application/x-www-form-urlencoded", "Authorization", "AWS4-HMAC-SHA256 any"
    };
    expect(browser.ask("POST", "/", "Action=ListRoles", form), 501, "</Error><RequestId>");

    expect(tester.ask("PUT", "/minio", ""), 200, "");
    expect(tester.ask("PUT", "/minio/health/live", "mine"), 200, "");
    expect(tester.ask("GET", "/minio/health/live", ""), 200, "mine");
  }

  @Test
  void theSharedPortHasOpenBucketsAndAnswersSdks() throws Exception {
    S3Asker shared = new S3Asker(proxy, proxy.port(), "", "");
    for (String bucket : new String[] {"/open", "/auth", "/info", "/infographics"}) {
      publish(tester, bucket);
      expect(tester.ask("PUT", bucket + "/v1.0", "hello"), 200, "");
    }
    expect(tester.ask("PUT", "/shut", ""), 200, "");
    expect(shared.ask("GET", "/open/v1.0", ""), 200, "hello");
    expect(shared.ask("GET", "/infographics/v1.0", ""), 200, "hello");
    expect(shared.ask("GET", "/open/none", ""), 404, "NoSuchKey");
    expect(shared.ask("GET", "/shut", ""), 403, "AccessDenied");
    expect(shared.ask("GET", "/shut/a", ""), 403, "AccessDenied");
    expect(shared.ask("GET", "/shut", "", "X-Auth-Token", "any"), 412, "Bad URL");
    for (String login : new String[] {"/auth/v1.0", "/%61uth/v1.0"}) {
      assertThat(shared.ask("GET", login, "").body()).as(login).isNotEqualTo("hello");
    }
    String[] sdk = {"amz-sdk-invocation-id", "3f1c3c39-1f0a-4c5e-9a54-6a7f2c8d1a11"};
    expect(shared.ask("GET", "/shut", "", sdk), 403, "AccessDenied");
    expect(shared.ask("GET", "/healthcheck/x", ""), 400, "Bad Request");
    assertThat(proxy.token("test:tester", "testing")).startsWith("AUTH_tk");
  }

  @Test
  void anothersBucketIsReadByNameAndWrittenToOnlyIfItsOwnerIsTold() throws Exception {
    String token = proxy.token("test2:tester2", "testing2");
    String[] acl = {
      "X-Auth-Token", token, "X-Container-Read", "test:tester", "X-Container-Write", "test"
    };
    proxy.ask("PUT", "/v1/AUTH_test2/theirs", "", acl);
    expect(other.ask("PUT", "/theirs/a", "hello"), 200, "");

    expect(tester.ask("GET", "/theirs/a", ""), 200, "hello");
    expect(tester.ask("GET", "/theirs", ""), 200, "<Key>a</Key>");
    expect(nobody.ask("GET", "/theirs/a", ""), 403, "");
    expect(tester.ask("HEAD", "/theirs", ""), 404, "");
    expect(tester.ask("PUT", "/theirs/b", "lost"), 404, "NoSuchBucket");
    expect(tester.ask("PUT", "/theirs/b", "lost"), 404, OWNER);
    expect(tester.ask("PUT", "/theirs/b", "given", OWNER, "AUTH_test2"), 200, "");
    expect(other.ask("GET", "/theirs/b", ""), 200, "given");

    expect(tester.ask("PUT", "/theirs", ""), 200, "");
    expect(tester.ask("GET", "/theirs/a", ""), 404, "NoSuchKey");
    expect(tester.ask("GET", "/theirs/a", "", OWNER, "AUTH_test2"), 200, "hello");
    String[] copy = {"x-amz-copy-source", "/theirs/a", "x-amz-source-expected-bucket-owner", ""};
    for (String from : new String[] {"AUTH_test2", "AUTH_test", "AUTH_none", ".buckets"}) {
      copy[3] = from;
      int status = from.equals("AUTH_test2") ? 200 : from.equals("AUTH_test") ? 404 : 403;
      expect(tester.ask("PUT", "/theirs/copy", "", copy), status, "");
    }
  }

  @Test
  void anOwnerThatIsNotTheExpectedOneIsRefused() throws Exception {
    expect(tester.ask("PUT", "/mine", ""), 200, "");
    expect(tester.ask("PUT", "/mine/a", "1", OWNER, "AUTH_test"), 200, "");
    for (String wrong : new String[] {"AUTH_test2", "AUTH_none", "123456789012", "", ".buckets"}) {
      expect(tester.ask("GET", "/mine/a", "", OWNER, wrong), 403, "AccessDenied");
      expect(tester.ask("PUT", "/mine/a", "2", OWNER, wrong), 403, "AccessDenied");
      expect(tester.ask("PUT", "/new", "", OWNER, wrong), 403, "AccessDenied");
    }
    expect(other.ask("GET", "/mine/a", "", OWNER, "AUTH_test"), 403, "AccessDenied");
    expect(nobody.ask("GET", "/mine/a", "", OWNER, "AUTH_test"), 403, "AccessDenied");
    expect(tester.ask("GET", "/mine/a", ""), 200, "1");

    for (String method : new String[] {"GET", "PUT", "DELETE"}) {
      for (String bucket : new String[] {"/mine", "/none"}) {
        expect(other.ask(method, bucket + "/a", "", OWNER, "AUTH_test"), 403, "that you expect");
      }
    }
  }

  @Test
  void theNameOfADeletedBucketLeadsItsAccountToNoOther() throws Exception {
    String[] token = {"X-Auth-Token", proxy.token("test:tester", "testing")};
    publish(other, "/site");
    expect(other.ask("PUT", "/site/a", "theirs"), 200, "");
    expect(tester.ask("PUT", "/box", ""), 200, "");
    expect(proxy.ask("PUT", "/v1/AUTH_test/site", "", token), 201, "");
    expect(proxy.ask("DELETE", "/v1/AUTH_test/site", "", token), 204, "");

    expect(tester.ask("GET", "/site/a", ""), 404, "NoSuchBucket");
    expect(tester.ask("GET", "/site", ""), 404, "NoSuchBucket");
    expect(tester.ask("PUT", "/box/a", "", "x-amz-copy-source", "site/a"), 404, "NoSuchBucket");
    expect(tester.ask("GET", "/site/a", "", OWNER, "AUTH_test2"), 200, "theirs");
    expect(nobody.ask("GET", "/site/a", ""), 200, "theirs");
  }

  @Test
  void grantsOnObjectsGiveABucketItsNameOnlyForTheirGrantees() throws Exception {
    expect(other.ask("PUT", "/site", ""), 200, "");
    expect(other.ask("PUT", "/site/a", "theirs", "x-amz-grant-read", "id=test2"), 200, "");
    expect(tester.ask("GET", "/site/a", ""), 404, "NoSuchBucket");
    expect(tester.ask("GET", "/site/a", "", OWNER, "AUTH_test2"), 403, "that you expect");
    expect(other.ask("PUT", "/site/b", "given", "x-amz-grant-read", "id=test:tester"), 200, "");
    expect(tester.ask("GET", "/site/b", ""), 200, "given");
    expect(other.ask("PUT", "/site/c", "users", "x-amz-acl", "authenticated-read"), 200, "");

    publish(tester, "/site");
    expect(tester.ask("PUT", "/site/a", "mine"), 200, "");
    expect(nobody.ask("GET", "/site/a", ""), 200, "mine");
    expect(other.ask("PUT", "/site/a?acl", "", PUBLIC), 200, "");
    expect(nobody.ask("GET", "/site/a", ""), 200, "mine");
  }

  @Test
  void publicObjectsKeepTheNameOfTheirBucketOnlyWhileOneIsLeft() throws Exception {
    expect(other.ask("PUT", "/site", ""), 200, "");
    expect(other.ask("PUT", "/site/a", "theirs", PUBLIC), 200, "");
    expect(other.ask("PUT", "/site/b", "theirs", PUBLIC), 200, "");
    expect(other.ask("DELETE", "/site/b", ""), 204, "");
    publish(tester, "/site");
    expect(tester.ask("PUT", "/site/a", "mine"), 200, "");
    expect(nobody.ask("GET", "/site/a", ""), 200, "theirs");

    expect(other.ask("PUT", "/site/a?acl", "", "x-amz-acl", "private"), 200, "");
    expect(nobody.ask("GET", "/site/a", ""), 200, "mine");
    expect(other.ask("PUT", "/site/a?acl", "", PUBLIC), 200, "");
    expect(other.ask("PUT", "/site?acl", "", PUBLIC), 200, "");
    expect(nobody.ask("GET", "/site/a", ""), 200, "mine");
    expect(tester.ask("PUT", "/site?acl", "", "x-amz-acl", "private"), 200, "");
    expect(nobody.ask("GET", "/site/a", ""), 200, "theirs");
  }

  @Test
  void aGrantThatIsRefusedClaimsNoName() throws Exception {
    String block =
        "<PublicAccessBlockConfiguration><BlockPublicAcls>true</BlockPublicAcls>"
            + "</PublicAccessBlockConfiguration>";
    expect(other.ask("PUT", "/site", ""), 200, "");
    expect(other.ask("PUT", "/site?publicAccessBlock", block), 200, "");
    expect(other.ask("PUT", "/site/a", "theirs", PUBLIC), 403, "public access block");
    expect(tester.ask("GET", "/site/a", ""), 404, "NoSuchBucket");
  }

  @Test
  void creatingABucketAgainChangesNoSetting() throws Exception {
    String tagged =
        "<CreateBucketConfiguration><Tags><Tag><Key>a</Key><Value>b</Value></Tag></Tags>"
            + "</CreateBucketConfiguration>";
    String[] lock = {"x-amz-bucket-object-lock-enabled", "true"};
    String[] ownership = {"x-amz-object-ownership", "ObjectWriter"};
    expect(tester.ask("PUT", "/box", ""), 200, "");
    expect(tester.ask("PUT", "/box", ""), 200, "");
    expect(tester.ask("PUT", "/box", "", lock), 409, "BucketAlreadyOwnedByYou");
    expect(tester.ask("PUT", "/box", "", ownership), 409, "BucketAlreadyOwnedByYou");
    expect(tester.ask("PUT", "/box", tagged), 409, "BucketAlreadyOwnedByYou");
    expect(tester.ask("GET", "/box?tagging", ""), 404, "NoSuchTagSet");
    for (int time = 0; time < 2; time++) {
      expect(tester.ask("PUT", "/same", tagged, ownership), 200, "");
      expect(tester.ask("PUT", "/open", "", PUBLIC), 200, "");
    }
    expect(tester.ask("PUT", "/open", ""), 409, "it has an ACL");
  }

  @Test
  void namesCanBelongToOneAccount() throws Exception {
    stop();
    start("unique_bucket_names = true\n");
    expect(tester.ask("PUT", "/mine", ""), 200, "");
    expect(tester.ask("PUT", "/mine", ""), 200, "");
    expect(other.ask("PUT", "/mine", ""), 409, "<Code>BucketAlreadyExists</Code>");
    expect(other.ask("HEAD", "/mine", ""), 403, "");
    expect(tester.ask("DELETE", "/mine", ""), 204, "");
    expect(nobody.ask("GET", "/mine/a", ""), 404, "NoSuchBucket");
    expect(tester.ask("GET", "/mine/a", ""), 404, "NoSuchBucket");
    expect(other.ask("PUT", "/mine", "", "x-amz-acl", "public-read-write"), 200, "");
    expect(nobody.ask("PUT", "/mine/a", "theirs"), 200, "");
    expect(tester.ask("GET", "/mine/a", ""), 403, "has deleted its bucket");
    expect(tester.ask("PUT", "/mine/a", "secret"), 403, "has deleted its bucket");

    String[] token = {"X-Auth-Token", proxy.token("test:tester", "testing")};
    expect(proxy.ask("PUT", "/v1/AUTH_test/mine", "", token), 201, "");
    expect(tester.ask("GET", "/mine/a", ""), 404, "NoSuchKey");
    expect(nobody.ask("GET", "/mine", ""), 200, "<Key>a</Key>");
  }

  /// In us-east-1, Amazon lets owners do that, and replaces the ACL.
  @Test
  void anAttemptToCreateABucketAgainLeavesItsAcl() throws Exception {
    stop();
    start("region = \"eu-central-1\"\n");
    expect(tester.ask("PUT", "/box", "", PUBLIC), 200, "");
    expect(tester.ask("PUT", "/box", "", "x-amz-acl", "private"), 409, "BucketAlreadyOwnedByYou");
    expect(nobody.ask("GET", "/box", ""), 200, "");
  }

  @Test
  void aBucketIsOpenedAndClosedByItsAcl() throws Exception {
    expect(tester.ask("PUT", "/box", "", "x-amz-acl", "public-read-write"), 200, "");
    expect(nobody.ask("PUT", "/box/a", "hello"), 200, "");
    String open = tester.ask("GET", "/box?acl", "").body();
    assertThat(open).contains("AllUsers</URI></Grantee><Permission>WRITE<");
    expect(tester.ask("PUT", "/box?acl", "", "x-amz-acl", "authenticated-read"), 200, "");
    expect(nobody.ask("GET", "/box", ""), 403, "");
    expect(other.ask("GET", "/box", ""), 200, "<Key>a</Key>");
    expect(tester.ask("PUT", "/box?acl", open), 200, "");
    expect(nobody.ask("DELETE", "/box/a", ""), 204, "");
    expect(nobody.ask("PUT", "/box/a", "again"), 200, "");
    expect(tester.ask("GET", "/box?acl", ""), 200, open);

    expect(other.ask("PUT", "/box?acl", "", OWNER, "AUTH_test", "x-amz-acl", "private"), 403, "");
    expect(nobody.ask("PUT", "/box?acl", "", "x-amz-acl", "private"), 403, "");
    expect(tester.ask("PUT", "/box?acl", "", "x-amz-acl", "open"), 400, "InvalidArgument");
    expect(tester.ask("PUT", "/box?acl", "", "x-amz-acl", "aws-exec-read"), 501, "");
    expect(nobody.ask("GET", "/box", ""), 200, "<Key>a</Key>");
    expect(tester.ask("PUT", "/box", "", "x-amz-acl", "private"), 200, "");
    for (String method : new String[] {"GET", "PUT", "DELETE"}) {
      expect(nobody.ask(method, "/box/a", ""), 403, "AccessDenied");
    }
    expect(other.ask("GET", "/box/a", ""), 404, "NoSuchBucket");
  }

  @Test
  void anObjectIsOpenOrClosedWhateverItsBucketIs() throws Exception {
    expect(tester.ask("PUT", "/box", ""), 200, "");
    expect(tester.ask("PUT", "/box/open", "hello", PUBLIC), 200, "");
    expect(tester.ask("PUT", "/box/plain", "hidden"), 200, "");
    expect(nobody.ask("GET", "/box/open", ""), 200, "hello");
    expect(tester.ask("GET", "/box/open?acl", ""), 200, "AllUsers</URI>");
    assertThat(proxy.ask("GET", "/v1/AUTH_test/box/open", "").body()).isEqualTo("hello");
    assertThat(proxy.ask("GET", "/v1/AUTH_test/box/plain", "").statusCode()).isEqualTo(401);
    for (String path : new String[] {"/box/plain", "/box/none", "/box"}) {
      expect(nobody.ask("GET", path, ""), 403, "AccessDenied");
    }
    expect(nobody.ask("PUT", "/box/open", "bad"), 403, "AccessDenied");

    publish(tester, "/box");
    expect(nobody.ask("GET", "/box/plain", ""), 200, "hidden");
    expect(tester.ask("PUT", "/box/plain?acl", "", "x-amz-acl", "private"), 200, "");
    expect(nobody.ask("GET", "/box/plain", ""), 403, "AccessDenied");
    expect(nobody.ask("HEAD", "/box/plain", ""), 403, "");
    expect(other.ask("GET", "/box/plain", ""), 403, "AccessDenied");
    assertThat(proxy.ask("GET", "/v1/AUTH_test/box/plain", "").statusCode()).isEqualTo(401);
    expect(tester.ask("GET", "/box/plain", ""), 200, "hidden");
    expect(nobody.ask("PUT", "/box/copy", "", "x-amz-copy-source", "box/plain"), 403, "");
    expect(tester.ask("PUT", "/box/open?acl", "", "x-amz-acl", "authenticated-read"), 200, "");
    expect(nobody.ask("GET", "/box/open", ""), 403, "");
    expect(other.ask("GET", "/box/open", ""), 200, "hello");
  }

  @Test
  void grantsByHeaderCountForBucketsObjectsAndUploadsInParts() throws Exception {
    String[] toOther = {
      "x-amz-grant-read", "id=\"test2:tester2\"", "x-amz-grant-write", "id=test2"
    };
    expect(tester.ask("PUT", "/granted", "", toOther), 200, "");
    expect(other.ask("PUT", "/granted/a", "hello", OWNER, "AUTH_test"), 200, "");
    expect(other.ask("GET", "/granted", ""), 200, "<Key>a</Key>");
    expect(nobody.ask("GET", "/granted", ""), 403, "");

    String[] toAll = {"x-amz-grant-read", "uri=" + GROUPS + "AllUsers"};
    expect(tester.ask("PUT", "/granted/b", "for all", toAll), 200, "");
    expect(nobody.ask("GET", "/granted/b", ""), 200, "for all");
    String upload = begin(tester, "/granted/c", toAll);
    String parts = part(tester, "/granted/c", upload, "parts");
    expect(tester.ask("POST", "/granted/c?uploadId=" + upload, parts), 200, "ETag");
    assertThat(nobody.ask("GET", "/granted/c", "").body()).isEqualTo("parts");

    // To the owner alone: the access of others ends.
    String[] toOwner = {"x-amz-grant-full-control", "id=AUTH_test"};
    expect(tester.ask("PUT", "/granted/b?acl", "", toOwner), 200, "");
    expect(nobody.ask("GET", "/granted/b", ""), 403, "");
    expect(tester.ask("PUT", "/granted?acl", "", toOwner), 200, "");
    expect(other.ask("GET", "/granted", "", OWNER, "AUTH_test"), 403, "");
    expect(other.ask("PUT", "/granted/a?acl", "", toAll), 404, "");
  }

  @Test
  void aGrantToNobodyIsRefused() throws Exception {
    stop();
    start(
        """
        [[tempauth.user]]
        account = "admin"
        user = "admin"
        key = "admin"
        groups = [".reseller_admin"]
        """);
    String[] admin = {"X-Auth-Token", proxy.token("admin:admin", "admin")};
    String user = "{\"user\": \"kept:anna\", \"key\": \"long enough\", \"groups\": [\"staff\"]}";
    expect(proxy.ask("POST", "/api/v1/users", user, admin), 201, "");
    expect(tester.ask("PUT", "/box", ""), 200, "");
    expect(tester.ask("PUT", "/box/a", ""), 200, "");
    for (String target : new String[] {"/new", "/box?acl", "/box/a", "/box/a?acl"}) {
      for (String id : new String[] {"none", "test2:none", "AUTH_none", "kept:none"}) {
        expect(tester.ask("PUT", target, "", "x-amz-grant-read", "id=" + id), 400, "Invalid id");
      }
      for (String id : new String[] {"AUTH_test2", "kept", "kept:anna", "staff"}) {
        expect(tester.ask("PUT", target, "", "x-amz-grant-read", "id=" + id), 200, "");
      }
    }
  }

  /// Begins an upload in parts.
  ///
  /// @return its id
  private static String begin(S3Asker who, String path, String... headers) throws Exception {
    HttpResponse<String> begun = who.ask("POST", path + "?uploads", "", headers);
    expect(begun, 200, "<UploadId>");
    return begun.body().replaceAll("(?s).*<UploadId>|</UploadId>.*", "");
  }

  /// Sends the only part.
  ///
  /// @return the document that completes the upload
  private static String part(
      S3Asker who, String path, String upload, String content, String... headers) throws Exception {
    HttpResponse<String> sent =
        who.ask("PUT", path + "?partNumber=1&uploadId=" + upload, content, headers);
    expect(sent, 200, "");
    return "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>"
        + sent.headers().firstValue("ETag").orElseThrow()
        + "</ETag></Part></CompleteMultipartUpload>";
  }

  /// Who may write, may do it in parts: everybody, or somebody from another account.
  @Test
  void uploadsInPartsNeedTheRightToWriteAndNoMore() throws Exception {
    String[] open = {"x-amz-acl", "public-read-write"};
    expect(tester.ask("PUT", "/box", "", open), 200, "");
    Map<S3Asker, String[]> writers =
        Map.of(nobody, new String[0], other, new String[] {OWNER, "AUTH_test"});
    for (Map.Entry<S3Asker, String[]> writer : writers.entrySet()) {
      S3Asker who = writer.getKey();
      String[] owner = writer.getValue();
      String path = "/box/by-" + who.login().length();
      String upload = begin(who, path, owner);
      String of = path + "?uploadId=" + upload;
      String document = part(who, path, upload, "hello", owner);
      expect(who.ask("GET", of, "", owner), 200, "<PartNumber>1</PartNumber>");
      String initiator = "<Initiator><ID>" + (who == nobody ? "anonymous" : who.login()) + "<";
      expect(who.ask("GET", of, "", owner), 200, initiator);
      expect(who.ask("POST", of, document, owner), 200, "<ETag>");
      expect(tester.ask("GET", path, ""), 200, "hello");
      expect(who.ask("GET", path, "", owner), 403, "AccessDenied");

      String second = begin(who, path, owner);
      expect(who.ask("DELETE", path + "?uploadId=" + second, "", owner), 204, "");
      expect(who.ask("GET", path + "?uploadId=" + second, "", owner), 404, "NoSuchUpload");

      // The right ends while the upload is open.
      String third = path + "?uploadId=" + begin(who, path, owner);
      expect(tester.ask("PUT", "/box?acl", "", PUBLIC), 200, "");
      expect(who.ask("POST", path + "?uploads", "", owner), 403, "AccessDenied");
      expect(
          who.ask("PUT", third.replace("?", "?partNumber=1&"), "bad", owner), 403, "AccessDenied");
      for (String method : new String[] {"GET", "POST", "DELETE"}) {
        String body = method.equals("POST") ? document : "";
        expect(who.ask(method, third, body, owner), 403, "AccessDenied");
      }
      expect(tester.ask("DELETE", third, ""), 204, "");
      expect(tester.ask("PUT", "/box?acl", "", open), 200, "");
    }
    // Which uploads are open is not for everybody to know.
    expect(nobody.ask("GET", "/box?uploads", ""), 403, "AccessDenied");
  }

  /// Somebody who may write, but does not own the account.
  @Test
  void onlyOwnersOpenObjects() throws Exception {
    expect(tester.ask("PUT", "/box", ""), 200, "");
    String[] acl = {
      "X-Auth-Token",
      proxy.token("test:tester", "testing"),
      "X-Container-Write",
      "test2",
      "X-Container-Read",
      "test2"
    };
    proxy.ask("POST", "/v1/AUTH_test/box", "", acl);
    String[] open = {OWNER, "AUTH_test", "x-amz-acl", "public-read"};
    expect(other.ask("PUT", "/box/a", "1", open), 403, "s3:PutObjectAcl");
    expect(other.ask("PUT", "/box/a", "1", OWNER, "AUTH_test", "x-amz-acl", "private"), 200, "");
    expect(other.ask("PUT", "/box/a?acl", "", open), 403, "AccessDenied");
    expect(other.ask("GET", "/box/a", ""), 200, "1");
    expect(other.ask("GET", "/box?acl", ""), 403, "AccessDenied");
    assertThat(tester.ask("GET", "/box?acl", "").body()).contains("<ID>test2</ID>");
  }
}
