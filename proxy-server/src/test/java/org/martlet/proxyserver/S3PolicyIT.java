package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Policies and public access blocks of buckets, which both APIs obey.
class S3PolicyIT {
  private static final String BOTH =
      "\"Resource\": [\"arn:aws:s3:::photos\", \"arn:aws:s3:::photos/*\"]";
  private static final String OWNER = "x-amz-expected-bucket-owner";

  private ProxyFixture proxy;
  private S3Asker nobody;
  private S3Asker tester;
  private S3Asker reader;
  private S3Asker other;

  @BeforeEach
  void start() throws Exception {
    proxy =
        ProxyFixture.withS3Port(
            """
            [[tempauth.user]]
            account = "test"
            user = "reader"
            key = "reading"
            [client_api]
            trusted_proxies = ["127.0.0.1"]
            """);
    int port = proxy.s3Port();
    nobody = new S3Asker(proxy, port, "", "");
    tester = new S3Asker(proxy, port, "test:tester", "testing");
    reader = new S3Asker(proxy, port, "test:reader", "reading");
    other = new S3Asker(proxy, port, "test2:tester2", "testing2");
    expect(tester.ask("PUT", "/photos", ""), 200, "");
    expect(tester.ask("PUT", "/photos/a", "hello"), 200, "");
  }

  @AfterEach
  void stop() {
    proxy.close();
  }

  private static void expect(HttpResponse<String> answer, int status, String text) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
  }

  private void policy(String... statements) throws Exception {
    String text = "{\"Statement\": [{" + String.join("}, {", statements) + "}]}";
    expect(tester.ask("PUT", "/photos?policy", text), 204, "");
    expect(tester.ask("GET", "/photos?policy", ""), 200, text);
  }

  private int swift(String method, String path, String user, String key, String... headers)
      throws Exception {
    String[] all = java.util.Arrays.copyOf(headers, headers.length + 2);
    all[headers.length] = "X-Auth-Token";
    all[headers.length + 1] = proxy.token(user, key);
    return proxy.ask(method, "/v1/AUTH_test/photos" + path, "", all).statusCode();
  }

  @Test
  void whatAPolicyAllowsNeedsNoAcl() throws Exception {
    expect(tester.ask("GET", "/photos?policy", ""), 404, "NoSuchBucketPolicy");
    expect(tester.ask("GET", "/photos?policyStatus", ""), 404, "NoSuchBucketPolicy");
    expect(reader.ask("GET", "/photos/a", ""), 403, "AccessDenied");
    policy(
        "\"Effect\": \"Allow\", \"Principal\": {\"AWS\": \"test:reader\"}, "
            + BOTH
            + ", \"Action\": [\"s3:GetObject\", \"s3:ListBucket\", \"s3:DeleteObject\"]");
    expect(reader.ask("GET", "/photos/a", ""), 200, "hello");
    expect(reader.ask("GET", "/photos", ""), 200, "<Key>a</Key>");
    expect(reader.ask("PUT", "/photos/b", "no"), 403, "AccessDenied");
    expect(reader.ask("GET", "/photos?versions", ""), 403, "AccessDenied");
    expect(reader.ask("GET", "/photos?policy", ""), 403, "AccessDenied");
    expect(reader.ask("DELETE", "/photos?policy", ""), 403, "AccessDenied");
    expect(nobody.ask("GET", "/photos/a", ""), 403, "AccessDenied");
    expect(tester.ask("GET", "/photos?policyStatus", ""), 200, "<IsPublic>false</IsPublic>");
    assertThat(swift("GET", "/a", "test:reader", "reading")).isEqualTo(200);
    assertThat(swift("GET", "", "test:reader", "reading")).isEqualTo(200);
    assertThat(swift("PUT", "/b", "test:reader", "reading")).isEqualTo(403);
    assertThat(swift("DELETE", "/a", "test:reader", "reading")).isEqualTo(204);
  }

  @Test
  void attributesOfAnObjectNeedTheRightToReadItToo() throws Exception {
    String[] wanted = {"x-amz-object-attributes", "ObjectSize"};
    String allow = "\"Effect\": \"Allow\", \"Principal\": \"*\", " + BOTH + ", \"Action\": ";
    policy(allow + "\"s3:GetObjectAttributes\"");
    expect(reader.ask("GET", "/photos/a?attributes", "", wanted), 403, "AccessDenied");
    policy(allow + "\"s3:GetObject\"");
    expect(reader.ask("GET", "/photos/a?attributes", "", wanted), 403, "AccessDenied");
    policy(allow + "[\"s3:GetObject\", \"s3:GetObjectAttributes\"]");
    String size = "<ObjectSize>5</ObjectSize>";
    expect(reader.ask("GET", "/photos/a?attributes", "", wanted), 200, size);
    expect(reader.ask("GET", "/photos/a?attributes", ""), 400, "x-amz-object-attributes");
  }

  @Test
  void whoMayNotListABucketDoesNotLearnWhatIsMissingInIt() throws Exception {
    String allow = "\"Effect\": \"Allow\", \"Principal\": \"*\", " + BOTH + ", \"Action\": ";
    String[] wanted = {"x-amz-object-attributes", "ObjectSize"};
    policy(allow + "[\"s3:GetObject\", \"s3:GetObjectAttributes\"]");
    for (S3Asker who : new S3Asker[] {nobody, reader}) {
      expect(who.ask("GET", "/photos/a", ""), 200, "hello");
      expect(who.ask("GET", "/photos/none", ""), 403, "AccessDenied");
      expect(who.ask("HEAD", "/photos/none", ""), 403, "");
    }
    expect(reader.ask("GET", "/photos/none?attributes", "", wanted), 403, "AccessDenied");
    expect(tester.ask("GET", "/photos/none", ""), 404, "NoSuchKey");
    policy(allow + "[\"s3:GetObject\", \"s3:GetObjectAttributes\", \"s3:ListBucket\"]");
    expect(nobody.ask("GET", "/photos/none", ""), 404, "NoSuchKey");
    expect(reader.ask("GET", "/photos/none?attributes", "", wanted), 404, "NoSuchKey");
  }

  @Test
  void everybodyReadsWhatAPolicyOpens() throws Exception {
    policy(
        "\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"s3:GetObject\","
            + " \"Resource\": \"arn:aws:s3:::photos/*\"");
    expect(nobody.ask("GET", "/photos/a", ""), 200, "hello");
    expect(nobody.ask("GET", "/photos", ""), 403, "AccessDenied");
    expect(other.ask("GET", "/photos/a", ""), 200, "hello");
    assertThat(proxy.ask("GET", "/v1/AUTH_test/photos/a", "").statusCode()).isEqualTo(200);
    expect(tester.ask("GET", "/photos?policyStatus", ""), 200, "<IsPublic>true</IsPublic>");

    String restrict =
        "<PublicAccessBlockConfiguration><RestrictPublicBuckets>true</RestrictPublicBuckets>"
            + "</PublicAccessBlockConfiguration>";
    expect(tester.ask("PUT", "/photos?publicAccessBlock", restrict), 200, "");
    expect(nobody.ask("GET", "/photos/a", ""), 403, "AccessDenied");
    expect(other.ask("GET", "/photos/a", ""), 404, "NoSuchBucket");
    expect(reader.ask("GET", "/photos/a", ""), 200, "hello");
    expect(tester.ask("DELETE", "/photos?publicAccessBlock", ""), 204, "");
    expect(nobody.ask("GET", "/photos/a", ""), 200, "hello");
    expect(tester.ask("DELETE", "/photos?policy", ""), 204, "");
    expect(nobody.ask("GET", "/photos/a", ""), 403, "AccessDenied");
  }

  @Test
  void aDenialHoldsForOwnersWhoCanRemoveIt() throws Exception {
    policy("\"Effect\": \"Deny\", \"Principal\": \"*\", \"Action\": \"s3:*\", " + BOTH);
    expect(tester.ask("GET", "/photos/a", ""), 403, "AccessDenied");
    expect(tester.ask("PUT", "/photos/b", "no"), 403, "AccessDenied");
    expect(tester.ask("GET", "/photos", ""), 403, "AccessDenied");
    expect(tester.ask("DELETE", "/photos", ""), 403, "AccessDenied");
    expect(tester.ask("PUT", "/photos?acl", "", "x-amz-acl", "public-read"), 403, "AccessDenied");
    expect(tester.ask("PUT", "/photos", "", "x-amz-acl", "public-read"), 403, "AccessDenied");
    expect(tester.ask("DELETE", "/photos?publicAccessBlock", ""), 403, "AccessDenied");
    String[] read = {"X-Container-Read", ".r:*"};
    assertThat(swift("POST", "", "test:tester", "testing", read)).isEqualTo(403);
    assertThat(swift("PUT", "", "test:tester", "testing", read)).isEqualTo(403);
    assertThat(swift("GET", "/a", "test:tester", "testing")).isEqualTo(403);
    assertThat(swift("DELETE", "/a", "test:tester", "testing")).isEqualTo(403);
    assertThat(swift("DELETE", "", "test:tester", "testing")).isEqualTo(403);
    expect(other.ask("DELETE", "/photos?policy", "", OWNER, "AUTH_test"), 403, "AccessDenied");
    expect(tester.ask("DELETE", "/photos?policy", ""), 204, "");
    expect(tester.ask("GET", "/photos/a", ""), 200, "hello");
  }

  @Test
  void deletingVersionsIsARightOfItsOwn() throws Exception {
    policy(
        "\"Effect\": \"Deny\", \"Principal\": \"*\", \"Action\": \"s3:DeleteObjectVersion\","
            + " \"Resource\": \"arn:aws:s3:::photos/*\"");
    expect(tester.ask("DELETE", "/photos/a?versionId=null", ""), 403, "AccessDenied");
    String many =
        "<Delete><Object><Key>a</Key><VersionId>null</VersionId></Object>"
            + "<Object><Key>b</Key></Object></Delete>";
    HttpResponse<String> answer = tester.ask("POST", "/photos?delete", many);
    expect(answer, 200, "<Error><Key>a</Key><VersionId>null</VersionId><Code>AccessDenied</Code>");
    expect(answer, 200, "<Deleted><Key>b</Key></Deleted>");
    expect(tester.ask("GET", "/photos/a", ""), 200, "hello");
    assertThat(swift("DELETE", "/a?version-id=null", "test:tester", "testing")).isEqualTo(403);
  }

  @Test
  void aDenialIsNotPassedByAnotherWayToSayTheSame() throws Exception {
    publish();
    policy(
        "\"Effect\": \"Deny\", \"Principal\": \"*\","
            + " \"Action\": [\"s3:GetObject\", \"s3:PutBucketVersioning\"], "
            + BOTH,
        "\"Effect\": \"Deny\", \"Principal\": \"*\", \"Action\": \"s3:PutObject\","
            + " \"Resource\": \"arn:aws:s3:::photos/*\","
            + " \"Condition\": {\"StringLike\": {\"s3:x-amz-copy-source\": \"secret/*\"}}");
    expect(nobody.ask("GET", "/photos/a?versionId=", ""), 400, "InvalidArgument");
    String[] lock = {"x-amz-bucket-object-lock-enabled", "true"};
    expect(tester.ask("PUT", "/photos", "", lock), 403, "AccessDenied");
    expect(tester.ask("PUT", "/secret", ""), 200, "");
    expect(tester.ask("PUT", "/secret/x", "x"), 200, "");
    for (String source : new String[] {"secret/x", "/secret/x", "/%73ecret/x"}) {
      String[] copied = {"x-amz-copy-source", source};
      expect(tester.ask("PUT", "/photos/c", "", copied), 403, "AccessDenied");
    }
    expect(tester.ask("PUT", "/photos/c", "mine"), 200, "");
  }

  @Test
  void whereAClientIsAndWhetherItUsesTlsIsWhatATrustedProxySays() throws Exception {
    policy(
        "\"Effect\": \"Deny\", \"Principal\": \"*\", \"Action\": \"s3:GetObject\","
            + " \"Resource\": \"arn:aws:s3:::photos/*\","
            + " \"Condition\": {\"Bool\": {\"aws:SecureTransport\": \"false\"}}",
        "\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"s3:GetObject\","
            + " \"Resource\": \"arn:aws:s3:::photos/*\","
            + " \"Condition\": {\"IpAddress\": {\"aws:SourceIp\": \"192.0.2.0/24\"}}");
    String[] headers = {"X-Forwarded-For", "192.0.2.9", "X-Forwarded-Proto", "https"};
    expect(nobody.ask("GET", "/photos/a", "", headers), 200, "hello");
    expect(nobody.ask("GET", "/photos/a", ""), 403, "AccessDenied");
    headers[3] = "http";
    expect(nobody.ask("GET", "/photos/a", "", headers), 403, "AccessDenied");
    headers[3] = "https";
    headers[1] = "192.0.2.9, 203.0.113.1";
    expect(nobody.ask("GET", "/photos/a", "", headers), 403, "AccessDenied");
  }

  private static String byAddress(String effect, String operator, String value) {
    return """
        "Effect": "%s", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::photos/*",
        "Condition": {"%s": {"aws:SourceIp": %s}}"""
        .formatted(effect, operator, value);
  }

  private void expectFrom(String hop, int status) throws Exception {
    assertThat(reader.ask("GET", "/photos/a", "", "X-Forwarded-For", hop).statusCode())
        .as("S3 from " + hop)
        .isEqualTo(status);
    assertThat(swift("GET", "/a", "test:reader", "reading", "X-Forwarded-For", hop))
        .as("Swift from " + hop)
        .isEqualTo(status);
  }

  @Test
  void noSpellingOfAnAddressPassesADeny() throws Exception {
    String ranges = "[\"192.0.2.0/24\", \"2001:db8::/32\"]";
    String all =
        "\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"s3:GetObject\", " + BOTH;
    policy(all, byAddress("Deny", "IpAddress", ranges));
    for (String hop :
        new String[] {"unknown", "_hidden", "192.0.2.7:51234", "[2001:db8::7%eth0]:51234"}) {
      expectFrom(hop, 403);
    }
    expectFrom("198.51.100.7:51234", 200);

    policy(all, byAddress("Deny", "NotIpAddress", ranges));
    expectFrom("192.0.2.7:51234", 200);
    for (String operator :
        new String[] {"NotIpAddress", "ForAnyValue:NotIpAddress", "IpAddressIfExists"}) {
      policy(all, byAddress("Deny", operator, ranges));
      expectFrom("unknown", 403);
      policy(byAddress("Allow", operator, ranges));
      expectFrom("unknown", 403);
    }
  }

  private static String ownership(String value) {
    return "<OwnershipControls><Rule><ObjectOwnership>"
        + value
        + "</ObjectOwnership></Rule></OwnershipControls>";
  }

  @Test
  void aBucketCanRefuseAcls() throws Exception {
    String controls = "/photos?ownershipControls";
    String[] open = {"x-amz-acl", "public-read"};
    String none = "AccessControlListNotSupported";
    expect(tester.ask("GET", controls, ""), 404, "OwnershipControlsNotFoundError");
    expect(tester.ask("PUT", "/photos/a", "hello", open), 200, "");
    expect(nobody.ask("GET", "/photos/a", ""), 200, "hello");
    expect(tester.ask("PUT", controls, ownership("Nobody")), 400, "MalformedXML");
    expect(reader.ask("PUT", controls, ownership("BucketOwnerEnforced")), 403, "AccessDenied");

    expect(tester.ask("PUT", "/photos?acl", "", open), 200, "");
    expect(
        tester.ask("PUT", controls, ownership("BucketOwnerEnforced")),
        400,
        "InvalidBucketAclWithObjectOwnership");
    expect(tester.ask("PUT", "/photos?acl", "", "x-amz-acl", "private"), 200, "");
    expect(tester.ask("PUT", controls, ownership("BucketOwnerEnforced")), 200, "");
    expect(tester.ask("GET", controls, ""), 200, ownership("BucketOwnerEnforced").substring(19));

    expect(nobody.ask("GET", "/photos/a", ""), 403, "AccessDenied");
    expect(tester.ask("PUT", "/photos?acl", "", open), 400, none);
    expect(tester.ask("PUT", "/photos/a?acl", "", "x-amz-acl", "private"), 400, none);
    expect(tester.ask("PUT", "/photos/b", "no", open), 400, none);
    expect(tester.ask("PUT", "/photos/b", "no", "x-amz-grant-read", "id=\"test2\""), 400, none);
    expect(tester.ask("POST", "/photos/b?uploads", "", open), 400, none);
    expect(
        tester.ask("PUT", "/photos/b", "yes", "x-amz-acl", "bucket-owner-full-control"), 200, "");
    expect(tester.ask("GET", "/photos/a?acl", ""), 200, "FULL_CONTROL");
    assertThat(tester.ask("GET", "/photos/a?acl", "").body()).doesNotContain("READ");
    for (String acl : new String[] {".r:*", "test2:tester2"}) {
      assertThat(swift("POST", "", "test:tester", "testing", "X-Container-Read", acl))
          .isEqualTo(403);
    }

    expect(tester.ask("PUT", controls, ownership("ObjectWriter")), 200, "");
    expect(nobody.ask("GET", "/photos/a", ""), 200, "hello");
    expect(tester.ask("DELETE", controls, ""), 204, "");
    expect(tester.ask("GET", controls, ""), 404, "OwnershipControlsNotFoundError");
    expect(tester.ask("PUT", "/photos/b", "yes", open), 200, "");
  }

  @Test
  void aNewBucketCanRefuseAcls() throws Exception {
    String field = "x-amz-object-ownership";
    expect(tester.ask("PUT", "/new", "", field, "Nobody"), 400, "InvalidArgument");
    String[] both = {field, "BucketOwnerEnforced", "x-amz-acl", "public-read"};
    expect(tester.ask("PUT", "/new", "", both), 400, "InvalidBucketAclWithObjectOwnership");
    expect(tester.ask("PUT", "/new", "", field, "BucketOwnerEnforced"), 200, "");
    expect(tester.ask("GET", "/new?ownershipControls", ""), 200, "BucketOwnerEnforced");
  }

  @Test
  void aBlockHoldsOverAcls() throws Exception {
    expect(tester.ask("GET", "/photos?publicAccessBlock", ""), 404, "NoSuchPublicAccessBlock");
    publish();
    expect(nobody.ask("GET", "/photos/a", ""), 200, "hello");
    String block =
        "<BlockPublicAcls>true</BlockPublicAcls><IgnorePublicAcls>true</IgnorePublicAcls>"
            + "<BlockPublicPolicy>true</BlockPublicPolicy>"
            + "<RestrictPublicBuckets>false</RestrictPublicBuckets>";
    String document =
        "<PublicAccessBlockConfiguration>" + block + "</PublicAccessBlockConfiguration>";
    expect(reader.ask("PUT", "/photos?publicAccessBlock", document), 403, "AccessDenied");
    expect(tester.ask("PUT", "/photos?publicAccessBlock", document), 200, "");
    expect(tester.ask("GET", "/photos?publicAccessBlock", ""), 200, block);
    expect(nobody.ask("GET", "/photos/a", ""), 403, "AccessDenied");
    expect(tester.ask("PUT", "/photos?acl", "", "x-amz-acl", "public-read"), 403, "forbids");
    expect(tester.ask("PUT", "/photos/b", "no", "x-amz-acl", "public-read"), 403, "forbids");
    expect(tester.ask("PUT", "/photos/b", "yes", "x-amz-acl", "private"), 200, "");
    String[] read = {"X-Container-Read", ".r:*"};
    assertThat(swift("POST", "", "test:tester", "testing", read)).isEqualTo(403);
    read[1] = "%2Eauthenticated";
    assertThat(swift("POST", "", "test:tester", "testing", read)).isEqualTo(403);
    read[1] = "test:reader";
    assertThat(swift("POST", "", "test:tester", "testing", read)).isEqualTo(204);
    expect(reader.ask("GET", "/photos/a", ""), 200, "hello");
    String open =
        "{\"Statement\": {\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"s3:*\", "
            + BOTH
            + "}}";
    expect(tester.ask("PUT", "/photos?policy", open), 403, "forbids");
    expect(tester.ask("PUT", "/photos?policy", "{}"), 400, "MalformedPolicy");
  }

  private void publish() throws Exception {
    String[] acl = {"X-Container-Read", ".r:*,.rlistings"};
    assertThat(swift("POST", "", "test:tester", "testing", acl)).isEqualTo(204);
  }

  private void explained(String who, String action, String path, String more, String answer)
      throws Exception {
    String query = "path=" + path + "&as=" + who + "&do=" + action + more;
    String[] token = {"X-Auth-Token", proxy.token("test:tester", "testing")};
    HttpResponse<String> found = proxy.ask("GET", "/api/v1/access?" + query, "", token);
    assertThat(found.body()).as(query).contains(answer);
  }

  @Test
  void ownersLearnWhichRuleDecides() throws Exception {
    String get = "s3:GetObject";
    explained("test:tester", get, "/photos/a", "", "true,\"rule\":\"owner of the account");
    explained("test:reader", get, "/photos/a", "", "false,\"rule\":\"nothing allows it");
    publish();
    explained("*", get, "/photos/a", "", "true,\"rule\":\"ACL of the bucket");
    expect(tester.ask("PUT", "/photos/b", "b", "x-amz-acl", "private"), 200, "");
    explained("*", get, "/photos/b", "", "false,\"rule\":\"ACL of the object");
    policy(
        "\"Sid\": \"office\", \"Effect\": \"Deny\", \"Principal\": \"*\", \"Action\": \"s3:*\","
            + " \"Condition\": {\"NotIpAddress\": {\"aws:SourceIp\": \"127.0.0.0/8\"}}, "
            + BOTH,
        "\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"s3:PutObject\"," + BOTH);
    explained("*", "s3:PutObject", "/photos/b", "", "true,\"rule\":\"policy, statement 2");
    String far = "&with=aws:SourceIp=192.0.2.7";
    explained("test:tester", get, "/photos/a", far, "false,\"rule\":\"policy, statement office");
    explained("test:tester", "s3:GetBucketPolicy", "/photos", far, "true,\"rule\":\"owner");
    String block =
        "<PublicAccessBlockConfiguration><IgnorePublicAcls>true</IgnorePublicAcls>"
            + "<RestrictPublicBuckets>true</RestrictPublicBuckets></PublicAccessBlockConfiguration>";
    expect(tester.ask("PUT", "/photos?publicAccessBlock", block), 200, "");
    explained("*", get, "/photos/a", "", "false,\"rule\":\"public access block: Ignore");
    explained("*", "s3:PutObject", "/photos/a", "", "false,\"rule\":\"public access block: Restr");
    explained("test:nobody", get, "/photos/a", "", "There is no user");
    // Nobody learns which users other accounts have.
    explained("test2:tester2", get, "/photos/a", "", "false,\"rule\":\"public access block: Ig");
    explained("test2:nobody", get, "/photos/a", "", "false,\"rule\":\"public access block: Ig");
    explained("admin:admin", get, "/photos/a", "", "false,\"rule\":\"public access block: Ig");
    explained("AUTH_test:x", get, "/photos/a", "", "There is no user");
    explained("*", "s3:Get", "/photos/a", "", "is no action");
    explained("*", get, "/photos/a", "&with=aws:SourceIp=x", "is no address");
    explained("*", "s3:ListBucket", "/photos/a", "", "is about the bucket alone");
    explained("*", get, "/none/a", "", "You have no bucket none");
    String token = proxy.token("test:reader", "reading");
    String asked = "/api/v1/access?path=/photos/a&as=*&do=" + get;
    assertThat(proxy.ask("GET", asked, "", "X-Auth-Token", token).statusCode()).isEqualTo(403);
    assertThat(proxy.ask("GET", asked, "").statusCode()).isEqualTo(401);
  }

  @Test
  void aBucketIsAWebsiteAtSwiftsAddress() throws Exception {
    expect(tester.ask("GET", "/photos?website", ""), 404, "NoSuchWebsiteConfiguration");
    publish();
    expect(tester.ask("PUT", "/photos/index.html", "welcome"), 200, "");
    expect(tester.ask("PUT", "/photos/oh/no.html", "sorry"), 200, "");
    String pages =
        "<IndexDocument><Suffix>index.html</Suffix></IndexDocument>"
            + "<ErrorDocument><Key>oh/no.html</Key></ErrorDocument>";
    String document = "<WebsiteConfiguration>" + pages + "</WebsiteConfiguration>";
    expect(tester.ask("PUT", "/photos?website", document), 200, "");
    expect(tester.ask("GET", "/photos?website", ""), 200, pages);
    expect(proxy.ask("GET", "/v1/AUTH_test/photos/", ""), 200, "welcome");
    expect(proxy.ask("GET", "/v1/AUTH_test/photos/none", ""), 404, "sorry");
    String redirect = document.replace("ErrorDocument", "RoutingRules");
    expect(tester.ask("PUT", "/photos?website", redirect), 501, "cannot redirect");
    String empty = document.replace("index.html", "");
    expect(tester.ask("PUT", "/photos?website", empty), 400, "InvalidArgument");
    expect(tester.ask("DELETE", "/photos?website", ""), 204, "");
    expect(tester.ask("GET", "/photos?website", ""), 404, "NoSuchWebsiteConfiguration");
    expect(proxy.ask("GET", "/v1/AUTH_test/photos/none", ""), 404, "");
  }

  @Test
  void whatABucketIsSetToFitsIntoOneAnswer() throws Exception {
    String rule =
        "<CORSRule><AllowedMethod>GET</AllowedMethod><AllowedOrigin>%s</AllowedOrigin></CORSRule>";
    String rules = rule.formatted("https://" + "a".repeat(11_000));
    String cors = "<CORSConfiguration>" + rules + "</CORSConfiguration>";
    expect(tester.ask("PUT", "/photos?cors", cors), 200, "");
    // Letters that take the most room.
    StringBuilder tags = new StringBuilder("<Tagging><TagSet>");
    for (int i = 0; i < 50; i++) {
      String value = "\u00e9".repeat(250);
      String key = "\u00e9".repeat(90) + i;
      tags.append("<Tag><Key>" + key + "</Key><Value>" + value + "</Value></Tag>");
    }
    String tagging = tags + "</TagSet></Tagging>";
    expect(
        tester.ask("PUT", "/photos?tagging", tagging),
        400,
        "Bucket policy, lifecycle rules, CORS rules and tags take too much");
    expect(tester.ask("DELETE", "/photos?cors", ""), 204, "");
    expect(tester.ask("PUT", "/photos?tagging", tagging), 204, "");
  }

  @Test
  void anEmptyVersionIdInDeleteObjectsDeletesNothing() throws Exception {
    String many = "<Delete><Object><Key>a</Key><VersionId/></Object></Delete>";
    expect(tester.ask("POST", "/photos?delete", many), 200, "<Code>InvalidArgument</Code>");
    expect(tester.ask("GET", "/photos/a", ""), 200, "hello");
  }
}
