package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.proxyserver.swift.bulk.Tar;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Identity policies through both APIs. Each test has an account of its own, with the owners `boss`
/// and `olga`, the user `ann` in the group `staff`, and the buckets `box` and `vault`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IdentityPoliciesIT {
  private static final String USER =
      "[[tempauth.user]]\naccount = '%s'\nuser = '%s'\nkey = 'testing'\ngroups = ['%s']\n";
  private static final String POLICIES = "/api/v1/policies";
  private static final String LIFECYCLE =
      "<LifecycleConfiguration><Rule><Filter/><Status>Enabled</Status><Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>";
  private static final String TEMP_KEY = "X-Container-Meta-Temp-URL-Key";

  private ProxyFixture proxy;
  private int accounts;
  private String account;
  private User boss;
  private User olga;
  private User ann;
  private User stranger;
  private User operator;

  private final class User {
    final String login;
    final String token;
    final S3Asker key;

    User(String login) throws Exception {
      this.login = login;
      this.token = proxy.token(login, "testing");
      this.key = new S3Asker(proxy, proxy.s3Port(), login, "testing");
    }

    HttpResponse<String> api(
        int status, String method, String target, String body, String... headers) throws Exception {
      return expect(
          status,
          proxy.ask(
              method,
              target,
              body,
              Stream.concat(Stream.of("X-Auth-Token", token), Stream.of(headers))
                  .toArray(String[]::new)));
    }

    HttpResponse<String> swift(int status, String method, String path, String... headers)
        throws Exception {
      return api(status, method, "/v1/AUTH_" + account + path, "", headers);
    }

    S3Asker limitedTo(String... statements) throws Exception {
      String wanted = JsonMapper.shared().writeValueAsString(Map.of("policy", policy(statements)));
      JsonNode made = JsonMapper.shared().readTree(api(201, "POST", "/api/v1/keys", wanted).body());
      return new S3Asker(
          proxy,
          proxy.s3Port(),
          made.path("access_key_id").asString(),
          made.path("secret_access_key").asString());
    }

    String explain(int status, String query) throws Exception {
      return api(status, "GET", "/api/v1/access?do=s3:GetObject&path=/vault/o&" + query, "").body();
    }
  }

  @BeforeAll
  void start() throws Exception {
    StringBuilder users =
        new StringBuilder(
            "unique_bucket_names = false\n"
                + USER.formatted("ops", "root", ".reseller_admin")
                + USER.formatted("far", "ann", "staff"));
    for (int i = 0; i < 64; i++) {
      users
          .append(USER.formatted("t" + i, "boss", ".admin"))
          .append(USER.formatted("t" + i, "olga", ".admin"))
          .append(USER.formatted("t" + i, "ann", "staff"));
    }
    proxy =
        ProxyFixture.withS3Port(
            users
                + "[[identity.ldap]]\nname = 'corp'\nurls = ['ldaps://ldap.invalid']\nuser_base = 'dc=a'");
    operator = new User("ops:root");
    stranger = new User("far:ann");
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  @BeforeEach
  void fill() throws Exception {
    account = "t" + accounts++;
    boss = new User(account + ":boss");
    olga = new User(account + ":olga");
    ann = new User(account + ":ann");
    for (String bucket : List.of("/box", "/vault")) {
      boss.swift(201, "PUT", bucket, TEMP_KEY, "key");
      expect(200, boss.key.ask("PUT", bucket + "/o", "content of " + bucket));
    }
  }

  private static HttpResponse<String> expect(int status, HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as("%s: %s", answer.request(), answer.body()).isEqualTo(status);
    return answer;
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  /// @param statements each an effect, an action, a resource and perhaps a condition
  private static String policy(String... statements) {
    return json(
        Stream.of(statements)
            .map(one -> (one + " ").split(" ", 4))
            .map(
                words ->
                    "{'Effect': '%s', 'Action': 's3:%s', 'Resource': 'arn:aws:s3:::%s', 'Condition': {%s}}"
                        .formatted((Object[]) words))
            .collect(Collectors.joining(",", "{'Statement': [", "]}")));
  }

  private static String ofBucket(String statement) {
    return policy(statement).replace("\"Effect", "\"Principal\": \"*\", \"Effect");
  }

  private static String users(String login) {
    return json("{'users': ['" + login + "']}");
  }

  private void give(User user, String... statements) throws Exception {
    boss.api(200, "PUT", POLICIES + "/p", policy(statements));
    boss.api(200, "POST", POLICIES + "/p/attach", users(user.login));
  }

  @Test
  void swiftsClientMakesAContainerByPostAndThenPut() throws Exception {
    ann.swift(403, "POST", "/new");
    give(ann, "Allow * *");

    ann.swift(404, "POST", "/new");
    ann.swift(201, "PUT", "/new");
    ann.swift(204, "POST", "/new");
  }

  @Test
  void policiesThatWouldFillTheHeapAreRefused() throws Exception {
    String large =
        json(
            "{'Statement': {'Effect': 'Allow', 'Action': '*', 'Resource': ["
                + "'*',".repeat(5000)
                + "'*']}}");
    for (int i = 0; i < 4; i++) {
      boss.api(i < 3 ? 200 : 409, "PUT", POLICIES + "/large" + i, large);
    }
  }

  @Test
  void aDirectorysNamesCountInAnyCaseAndUnknownClaimsGetAWarning() throws Exception {
    String denial = policy("Deny * * 'Null': {'ldap:Group': 'true', 'ldap:groups': 'true'}");

    assertThat(boss.api(200, "PUT", POLICIES + "/p", denial).body())
        .contains("gives ldap:group:")
        .doesNotContain("gives ldap:groups");
    assertThat(boss.api(200, "POST", POLICIES + "/p/attach", users(account + ":Cay@corp")).body())
        .contains(":cay@corp");
    assertThat(boss.explain(200, "as=" + account + ":CAY@corp")).contains("identity policy p");
    boss.api(200, "POST", POLICIES + "/p/detach", users(account + ":Cay@corp"));
  }

  @Test
  void theConsoleLearnsThatAnOwnerMayNotDeleteEverything() throws Exception {
    give(olga, "Deny DeleteObject vault/o");
    assertThat(olga.swift(204, "HEAD", "/vault?details").headers().firstValue("X-Container-Rules"))
        .contains("identity-policy");
    assertThat(
            olga.swift(200, "HEAD", "/vault/o?details").headers().firstValue("X-Object-May-Delete"))
        .contains("false");
  }

  @Test
  void aGroupGetsHomeFoldersInItsOwnAccountOnly() throws Exception {
    boss.api(
        200,
        "PUT",
        POLICIES + "/home",
        policy(
            "Allow *Object box/${aws:username}/*",
            "Allow ListBucket box 'StringLike': {'s3:prefix': '${aws:username}/*'}"));
    ann.swift(403, "PUT", "/box/ann/a");
    boss.api(200, "POST", POLICIES + "/home/attach", json("{'groups': ['staff']}"));
    operator.api(200, "POST", POLICIES + "/readwrite/attach?account=far", users("far:ann"));

    ann.swift(201, "PUT", "/box/ann/a");
    expect(200, ann.key.ask("GET", "/box/ann/a", ""));
    ann.swift(200, "GET", "/box?prefix=ann/");
    ann.swift(403, "GET", "/box");
    ann.swift(403, "GET", "");
    expect(403, ann.key.ask("GET", "/box/o", ""));
    stranger.swift(403, "GET", "/box/ann/a");
    assertThat(
            expect(
                    200,
                    ann.key.ask(
                        "POST",
                        "/box?delete",
                        "<Delete><Object><Key>ann/a</Key></Object><Object><Key>o</Key></Object></Delete>"))
                .body())
        .contains("<Deleted><Key>ann/a", "<Error><Key>o");
  }

  @ParameterizedTest
  @CsvSource({"readonly, 200, 403, 403", "writeonly, 403, 200, 403", "readwrite, 200, 200, 200"})
  void builtInPoliciesDoWhatTheirNamesSay(String name, int read, int write, int create)
      throws Exception {
    boss.api(200, "POST", POLICIES + "/" + name + "/attach", users(ann.login));

    expect(read, ann.key.ask("GET", "/box/o", ""));
    ann.swift(read, "GET", "");
    assertThat(ann.swift(read, "GET", "/box").headers().firstValue(TEMP_KEY)).isEmpty();
    expect(write, ann.key.ask("PUT", "/box/new", ""));
    expect(create, ann.key.ask("PUT", "/made", ""));
    expect(403, ann.key.ask("PUT", "/box?policy", ofBucket("Allow GetObject box/*")));
    ann.swift(403, "POST", "/box", TEMP_KEY, "mine");
    ann.api(403, "GET", POLICIES, "");
  }

  @Test
  void anOwnerUnderADenyReachesTheObjectByNoRoute() throws Exception {
    give(olga, "Deny GetObject* vault/*", "Deny DeleteObject* vault/*", "Deny PutObject vault/*");
    String root = "/v1/AUTH_" + account;

    olga.swift(200, "GET", "/box/o");
    olga.swift(403, "GET", "/vault/o");
    expect(403, olga.key.ask("GET", "/vault/o?versionId=null", ""));
    expect(403, olga.limitedTo("Allow * *").ask("GET", "/vault/o", ""));
    expect(403, olga.key.ask("PUT", "/box/copy", "", "x-amz-copy-source", "vault/o"));
    olga.swift(403, "PUT", "/box/copy", "X-Copy-From", "vault/o");
    olga.swift(403, "PUT", "/box/link", "X-Symlink-Target", "vault/o");
    boss.swift(201, "PUT", "/box/link", "X-Symlink-Target", "vault/o");
    olga.swift(403, "GET", "/box/link");
    assertThat(
            olga.api(
                    400,
                    "PUT",
                    root + "/box/slo?multipart-manifest=put",
                    json("[{'path': '/vault/o'}]"))
                .body())
        .contains("403");
    assertThat(olga.api(200, "POST", root + "?bulk-delete", "vault/o").body()).contains("403");
    olga.swift(403, "POST", "/vault/o", "X-Delete-After", "1");
    stranger.swift(200, "GET", "/vault/o", "X-Service-Token", boss.token);
    stranger.swift(403, "GET", "/vault/o", "X-Service-Token", olga.token);
  }

  @Test
  void anOwnerUnderADenyPassesNothingOn() throws Exception {
    give(olga, "Deny GetObject* vault/o", "Deny DeleteObject* vault/o");
    boss.swift(204, "POST", "", "X-Account-Meta-Temp-URL-Key", "key");

    cannotOpenTheVault(olga.key);
    assertThat(boss.swift(204, "HEAD", "/vault").headers().firstValue(TEMP_KEY)).isPresent();
    assertThat(olga.swift(204, "HEAD", "/vault").headers().firstValue(TEMP_KEY)).isEmpty();
    assertThat(olga.swift(204, "HEAD", "").headers().firstValue("X-Account-Meta-Temp-URL-Key"))
        .isEmpty();
    for (String header :
        List.of(
            TEMP_KEY,
            "X-Container-Read",
            "X-Container-Write",
            "X-Versions-Location",
            "X-History-Location",
            "X-Container-Remove-Unreferenced-Segments")) {
      olga.swift(403, "POST", "/vault", header, "true");
      olga.swift(403, "PUT", "/vault", header, "true");
    }
    olga.swift(403, "POST", "/box", "X-Versions-Location", "vault");
    olga.swift(403, "POST", "", "X-Account-Meta-Temp-URL-Key", "mine");
    olga.swift(403, "POST", "", "X-Account-Access-Control", json("{'admin': ['far']}"));
    olga.api(403, "POST", "/api/v1/keys", json("{'user': '" + boss.login + "'}"));
    olga.api(403, "PUT", POLICIES + "/p", policy("Allow * *"));
    olga.api(403, "POST", POLICIES + "/p/detach", users(olga.login));
    olga.explain(403, "as=*");
    olga.api(403, "POST", "/api/v1/identity/revoke", json("{'subject': '" + boss.login + "'}"));
    olga.swift(204, "POST", "/box", "X-Container-Read", "far");
    assertThat(olga.swift(204, "HEAD", "/box").headers().firstValue("X-Container-Read"))
        .contains("far");
  }

  @Test
  void aLimitedKeyPassesOnOnlyWhatItHas() throws Exception {
    S3Asker key = boss.limitedTo("Allow * box*", "Allow * vault", "Allow Put* vault/*");

    expect(403, key.ask("GET", "/vault/o", ""));
    assertThat(buckets(key, "")).containsExactly("box", "vault");
    cannotOpenTheVault(key);
    expect(403, ann.limitedTo("Allow * *").ask("GET", "/vault/o", ""));
    expect(204, boss.key.ask("PUT", "/vault?policy", ofBucket("Allow GetObject vault/*")));
    expect(403, key.ask("GET", "/vault/o", ""));
  }

  private void cannotOpenTheVault(S3Asker key) throws Exception {
    for (String bucket : List.of("box", "vault")) {
      boolean isFree = bucket.equals("box");
      expect(
          isFree ? 204 : 403,
          key.ask("PUT", "/" + bucket + "?policy", ofBucket("Allow GetObject " + bucket + "/*")));
      for (String setting : List.of("policy", "publicAccessBlock", "ownershipControls")) {
        expect(isFree ? 204 : 403, key.ask("DELETE", "/" + bucket + "?" + setting, ""));
      }
      expect(isFree ? 200 : 403, key.ask("PUT", "/" + bucket + "?lifecycle", LIFECYCLE));
      for (String target : List.of("", "?acl", "/o?acl", "/o")) {
        expect(
            isFree ? 200 : 403,
            key.ask("PUT", "/" + bucket + target, "", "x-amz-acl", "public-read"));
        expect(200, key.ask("PUT", "/" + bucket + target, "", "x-amz-acl", "private"));
      }
      assertThat(expect(403, key.ask("PUT", "/" + bucket + "?inventory&id=a", "")).body())
          .contains("pass on rights");
    }
  }

  @Test
  void tagsOfObjectsCountWithoutABucketPolicy() throws Exception {
    String denial = "Deny * */* 'StringEquals': {'s3:ExistingObjectTag/level': 'secret'}";
    expect(200, boss.key.ask("PUT", "/box/s", "s", "x-amz-tagging", "level=secret"));
    give(olga, denial);

    for (S3Asker key : List.of(olga.key, boss.limitedTo("Allow * *", denial))) {
      expect(200, key.ask("GET", "/box/o", ""));
      expect(403, key.ask("GET", "/box/s", ""));
      expect(403, key.ask("DELETE", "/box/s?tagging", ""));
      expect(403, key.ask("PUT", "/box/s", "", "If-Match", "\"" + "0".repeat(32) + "\""));
    }
    olga.swift(403, "GET", "/box/s");
    olga.api(
        400,
        "PUT",
        "/v1/AUTH_" + account + "/box/slo?multipart-manifest=put",
        json("[{'path': '/box/s'}]"));
    olga.api(403, "GET", "/v1/AUTH_far/none/o", "");
  }

  @Test
  void conditionsSeeWhatADocumentOrAHeaderSets() throws Exception {
    give(
        ann,
        "Allow CreateBucket * 'StringEquals': {'s3:LocationConstraint': 'north'}",
        "Allow PutObject* * 'ForAllValues:StringEquals': {'s3:RequestObjectTagKeys': ['a', 'b']}");

    expect(403, ann.key.ask("PUT", "/made", ""));
    ann.swift(403, "PUT", "/made");
    expect(
        200,
        ann.key.ask(
            "PUT",
            "/made",
            "<CreateBucketConfiguration><LocationConstraint>north</LocationConstraint></CreateBucketConfiguration>"));
    expect(200, ann.key.ask("PUT", "/box/t", "", "x-amz-tagging", "a=1&b=2"));
    expect(403, ann.key.ask("PUT", "/box/t", "", "x-amz-tagging", "a=1&c=2"));
  }

  private static String tag(String key, String value) {
    return "<Tag><Key>" + key + "</Key><Value>" + value + "</Value></Tag>";
  }

  private static String setTeam(int status, S3Asker by, String bucket, String team)
      throws Exception {
    String tags = "<Tagging><TagSet>" + tag("team", team) + "</TagSet></Tagging>";
    return expect(status, by.ask("PUT", bucket + "?tagging", tags)).body();
  }

  @ParameterizedTest
  @CsvSource({"s3:BucketTag/team", "AWS:resourcetag/Team"})
  void bucketTagsGiveRightsInBothApis(String key) throws Exception {
    give(ann, "Allow * * 'StringEquals': {'" + key + "': 'blue'}");
    setTeam(204, boss.key, "/box", "blue");

    expect(200, ann.key.ask("GET", "/box/o", ""));
    ann.swift(200, "GET", "/box");
    ann.swift(201, "PUT", "/box/new");
    ann.swift(403, "GET", "/vault/o");
    expect(403, ann.key.ask("PUT", "/box/copy", "", "x-amz-copy-source", "vault/o"));
    expect(403, ann.key.ask("PUT", "/vault/new", "", "x-amz-tagging", "team=blue"));

    setTeam(204, boss.key, "/box", "red");
    setTeam(204, boss.key, "/vault", "blue");
    ann.swift(403, "GET", "/box/o");
    assertThat(boss.explain(200, "as=" + ann.login)).contains("true", "identity policy p");
  }

  @Test
  void nobodyTagsTheirWayIntoABucket() throws Exception {
    String ofBlue = "Allow GetObject vault/* 'StringEquals': {'s3:BucketTag/team': 'blue'}";
    String notRed = "Deny GetObject vault/* 'StringEquals': {'s3:BucketTag/team': 'red'}";
    setTeam(204, boss.key, "/vault", "red");
    give(ann, "Allow PutBucketTagging *", ofBlue);

    for (S3Asker key :
        List.of(
            ann.key,
            boss.limitedTo("Allow PutBucketTagging *", ofBlue),
            boss.limitedTo("Allow * *", notRed))) {
      assertThat(setTeam(403, key, "/vault", "blue")).contains("compares bucket tags");
      expect(403, key.ask("DELETE", "/vault?tagging", ""));
      expect(403, key.ask("GET", "/vault/o", ""));
    }
    ann.swift(204, "POST", "/vault", "X-Container-Meta-Team", "blue");
    ann.swift(403, "GET", "/vault/o");

    give(ann, "Allow PutBucketTagging *");
    expect(204, boss.key.ask("PUT", "/vault?policy", ofBucket(ofBlue)));
    setTeam(204, ann.key, "/box", "blue");
    setTeam(403, ann.key, "/vault", "blue");
    setTeam(204, boss.key, "/vault", "blue");
    stranger.swift(200, "GET", "/vault/o");
  }

  @Test
  void conditionsLimitTheTagsOfANewBucket() throws Exception {
    String document = "<CreateBucketConfiguration><Tags>%s</Tags></CreateBucketConfiguration>";
    String blue = tag("team", "blue");
    give(
        ann,
        "Allow CreateBucket * 'StringEquals': {'aws:RequestTag/team': 'blue'},"
            + " 'ForAllValues:StringEquals': {'aws:TagKeys': 'team'}",
        "Allow PutObject * 'StringEquals': {'aws:ResourceTag/team': 'blue'}");

    ann.swift(403, "PUT", "/made");
    expect(403, ann.key.ask("PUT", "/made", document.formatted(tag("team", "red"))));
    expect(403, ann.key.ask("PUT", "/made", document.formatted(blue + tag("more", "x"))));
    expect(200, ann.key.ask("PUT", "/made", document.formatted(blue)));
    ann.swift(201, "PUT", "/made/o");
    expect(409, ann.key.ask("PUT", "/vault", document.formatted(blue)));
    ann.swift(403, "PUT", "/vault/o");
  }

  @Test
  void swiftsRequestsHaveTheRegionToo() throws Exception {
    give(
        ann,
        "Allow * box/* 'StringEquals': {'aws:RequestedRegion': 'us-east-1'}",
        "Allow * vault/* 'StringNotEquals': {'aws:RequestedRegion': 'us-east-1'}");

    ann.swift(200, "GET", "/box/o");
    ann.swift(403, "GET", "/vault/o");
  }

  @Test
  void aBucketPolicyLimitsTheFieldsOfInventories() throws Exception {
    String denial =
        "Deny PutInventoryConfiguration box '%s': {'s3:InventoryAccessibleOptionalFields': %s}";
    expect(
        204,
        boss.key.ask(
            "PUT",
            "/box?policy",
            ofBucket(denial.formatted("ForAnyValue:StringNotEquals", "['Size', 'ETag']"))));

    setInventory(200);
    setInventory(200, "Size", "ETag");
    setInventory(403, "Size", "ObjectOwner");
    expect(204, boss.key.ask("DELETE", "/box?inventory&id=a", ""));

    expect(204, boss.key.ask("PUT", "/box?policy", ofBucket(denial.formatted("Null", "'true'"))));
    setInventory(403);
    setInventory(200, "Size");
  }

  private void setInventory(int status, String... fields) throws Exception {
    String document =
        """
        <InventoryConfiguration><Id>a</Id><IsEnabled>true</IsEnabled>
        <Destination><S3BucketDestination><Bucket>arn:aws:s3:::vault</Bucket><Format>CSV</Format>
        </S3BucketDestination></Destination><Schedule><Frequency>Daily</Frequency></Schedule>
        <IncludedObjectVersions>Current</IncludedObjectVersions>
        <OptionalFields>%s</OptionalFields></InventoryConfiguration>""";
    String listed =
        Stream.of(fields).map("<Field>%s</Field>"::formatted).collect(Collectors.joining());
    expect(status, boss.key.ask("PUT", "/box?inventory&id=a", document.formatted(listed)));
  }

  @Test
  void eachFileOfAnArchiveIsJudged() throws Exception {
    give(ann, "Allow PutObject */ann/*", "Deny PutObject *.exe");

    assertThat(extract("/box", "ann/a", "o", "ann/b.exe", "ann/c"))
        .contains("Number Files Created: 2", "box/o, 403", "b.exe, 403");
    assertThat(extract("", "made/ann/a", "vault/ann/a")).contains("Number Files Created: 1");

    assertThat(boss.swift(200, "GET", "/box/o").body()).isEqualTo("content of /box");
    assertThat(boss.swift(200, "GET", "/box/ann/c").body()).isEqualTo("extracted");
    boss.swift(404, "GET", "/box/ann/b.exe");
    boss.swift(404, "HEAD", "/made");

    give(ann, "Allow PutObject *", "Allow CreateBucket made");
    assertThat(extract("", "made/a")).contains("Number Files Created: 1");
  }

  private String extract(String path, String... files) throws Exception {
    Tar archive = new Tar();
    Stream.of(files).forEach(name -> archive.file(name, "extracted"));
    String target = "/v1/AUTH_" + account + path + "?extract-archive=tar";
    return ann.api(200, "PUT", target, new String(archive.end(), StandardCharsets.US_ASCII)).body();
  }

  @Test
  void eventNotificationsTellNoNamesThatAPolicyHides() throws Exception {
    String events =
        """
        <NotificationConfiguration><QueueConfiguration><Queue>arn:martlet:sqs::audit:webhook</Queue>
        <Event>s3:ObjectCreated:*</Event></QueueConfiguration></NotificationConfiguration>""";
    expect(403, ann.key.ask("PUT", "/box?notification", events));
    give(ann, "Allow *BucketNotification *", "Deny ListBucket vault");

    for (S3Asker key :
        List.of(
            ann.key,
            boss.limitedTo(
                "Allow *BucketNotification *",
                "Allow ListBucket box",
                "Allow ListBucket vault 'StringLike': {'s3:prefix': 'open/*'}"))) {
      expect(200, key.ask("PUT", "/box?notification", events));
      assertThat(expect(403, key.ask("PUT", "/vault?notification", events)).body())
          .contains("pass on rights");
      assertThat(expect(200, key.ask("GET", "/box?notification", "")).body()).contains("audit");
      assertThat(expect(200, key.ask("GET", "/vault?notification", "")).body())
          .doesNotContain("audit");
    }
  }

  @Test
  void explanationsNameThePolicyButNothingOfOtherAccounts() throws Exception {
    give(ann, "Allow GetObject vault/${jwt:sub}");
    operator.api(200, "PUT", POLICIES + "/hidden?account=far", policy("Deny GetObject vault/o"));
    operator.api(200, "POST", POLICIES + "/hidden/attach?account=far", users("far:x@corp"));

    assertThat(boss.explain(200, "with=jwt:sub=o&as=" + ann.login))
        .contains("true", "identity policy p, statement 1");
    assertThat(boss.explain(200, "policy=readonly&as=" + account + ":x@corp"))
        .contains("true", "readonly");
    assertThat(boss.explain(200, "policy=gone&as=" + boss.login))
        .contains("false", "does not have");
    assertThat(boss.explain(200, "as=" + boss.limitedTo("Allow * box").login()))
        .contains("false", "policy of the key");
    assertThat(boss.explain(200, "policy=hidden&as=far:x@corp"))
        .isEqualTo(boss.explain(200, "as=far:nobody"));
    assertThat(operator.explain(200, "as=far:x@corp&account=" + account)).contains("hidden");
    boss.explain(400, "as=" + stranger.limitedTo("Allow * *").login());
    boss.explain(403, "as=*&account=far");
    assertThat(
            boss.api(200, "GET", "/api/v1/access?path=/&do=s3:ListAllMyBuckets&as=" + ann.login, "")
                .body())
        .contains("false");
  }

  @Test
  void mistakesInManagingAreRefused() throws Exception {
    give(ann, "Deny * vault");

    expect(401, proxy.ask("GET", POLICIES, ""));
    boss.api(403, "GET", POLICIES + "?account=far", "");
    boss.api(403, "DELETE", POLICIES, "");
    operator.api(400, "GET", POLICIES + "?account=AUTH_far", "");
    boss.api(400, "PUT", POLICIES + "/a%20b", policy("Allow * *"));
    boss.api(400, "PUT", POLICIES + "/q", "");
    boss.api(409, "PUT", POLICIES + "/readonly", policy("Allow * *"));
    boss.api(400, "POST", POLICIES + "/p/attach", users("far:ann"));
    boss.api(400, "POST", POLICIES + "/p/attach", json("{'groups': 'staff'}"));
    boss.api(404, "POST", POLICIES + "/q/attach", users(ann.login));
    boss.api(409, "POST", POLICIES + "/p/attach", json("{'groups': ['.admin']}"));
    boss.api(404, "POST", POLICIES + "/p/detach", users(olga.login));
    boss.api(400, "POST", "/api/v1/keys", json("{'policy': ''}"));
    assertThat(boss.api(200, "POST", POLICIES + "/readonly/attach", users(olga.login)).body())
        .contains("keeps all rights");
    boss.api(409, "DELETE", POLICIES + "/p", "");
    boss.api(200, "POST", POLICIES + "/p/detach", users(ann.login));
    boss.api(204, "DELETE", POLICIES + "/p", "");
    boss.api(404, "GET", POLICIES + "/p", "");
  }

  private static List<String> buckets(S3Asker key, String query) throws Exception {
    return Pattern.compile("<Name>(.*?)</Name>")
        .matcher(expect(200, key.ask("GET", "/" + query, "")).body())
        .results()
        .map(name -> name.group(1))
        .toList();
  }

  @Test
  void aUserSeesTheBucketsThatThePoliciesOpen() throws Exception {
    for (String bucket : List.of("ann", "anna", "team-a", "team-b", "team-c", "team-d", "zoo")) {
      boss.swift(201, "PUT", "/" + bucket);
    }
    boss.swift(204, "POST", "", "X-Account-Meta-Note", "secret");
    expect(204, boss.key.ask("PUT", "/team-d?policy", ofBucket("Deny ListBucket team-d")));
    give(
        ann,
        "Allow * team-*",
        "Deny ListBucket team-b",
        "Allow ListBucket ${aws:username}",
        "Allow GetBucketLocation box",
        "Allow GetObject zoo/*");

    assertThat(buckets(ann.key, "")).containsExactly("ann", "box", "team-a", "team-c");
    assertThat(buckets(ann.key, "?prefix=team-c")).containsExactly("team-c");
    assertThat(buckets(ann.key, "?prefix=v")).isEmpty();
    String first = expect(200, ann.key.ask("GET", "/?max-buckets=3", "")).body();
    String token = first.replaceAll("(?s).*<ContinuationToken>(.*)</ContinuationToken>.*", "$1");
    assertThat(buckets(ann.key, "?continuation-token=" + token + "&max-buckets=3"))
        .containsExactly("team-c");

    HttpResponse<String> all = ann.swift(200, "GET", "");
    assertThat(all.body().lines()).containsExactly("ann", "box", "team-a", "team-c");
    assertThat(all.headers().map().keySet()).noneMatch(name -> name.matches("(?i)x-account-.*"));
    assertThat(ann.swift(200, "GET", "?marker=ann&limit=2").body().lines())
        .containsExactly("box", "team-a");
    assertThat(ann.swift(200, "GET", "?delimiter=-").body().lines())
        .containsExactly("ann", "box", "team-");
    ann.swift(204, "GET", "?delimiter=-&marker=team-");
    assertThat(ann.swift(200, "GET", "?format=json&prefix=b").body()).contains("\"box\"", "bytes");
    ann.swift(403, "HEAD", "");
    ann.api(403, "GET", "/v1/AUTH_far", "");
    stranger.swift(403, "GET", "");

    assertThat(buckets(ann.limitedTo("Allow * *"), "")).hasSize(4);
    assertThat(buckets(ann.limitedTo("Allow * team-*", "Allow * zoo"), ""))
        .containsExactly("team-a", "team-c");
    assertThat(buckets(boss.limitedTo("Allow ListBucket zoo"), "")).containsExactly("zoo");
    expect(
        403, boss.limitedTo("Allow ListBucket zoo", "Deny ListAllMyBuckets *").ask("GET", "/", ""));

    give(ann, "Allow * team-*", "Deny ListAllMyBuckets *");
    expect(403, ann.key.ask("GET", "/", ""));
    ann.swift(403, "GET", "");
  }

  @Test
  void tagsAndTheRightToReadShowBucketsToo() throws Exception {
    setTeam(204, boss.key, "/vault", "blue");
    give(ann, "Allow * * 'StringEquals': {'s3:BucketTag/team': 'blue'}");
    assertThat(buckets(ann.key, "")).containsExactly("vault");

    give(ann, "Allow GetBucketLocation *", "Allow GetObject box/*");
    assertThat(buckets(ann.key, "")).containsExactly("box");
  }

  @Test
  void whoMayOnlyListLearnsThatAKeyIsMissing() throws Exception {
    boss.swift(201, "PUT", "/box/link", "X-Symlink-Target", "vault/none");
    expect(403, ann.key.ask("HEAD", "/box/none", ""));
    give(ann, "Allow ListBucket box", "Allow ListBucket vault 'StringLike': {'s3:prefix': 'a/*'}");

    expect(404, ann.key.ask("HEAD", "/box/none", ""));
    expect(404, ann.key.ask("HEAD", "/box/li", ""));
    assertThat(expect(404, ann.key.ask("GET", "/vault/a/none", "")).body()).contains("NoSuchKey");
    expect(404, ann.key.ask("GET", "/box/none?attributes", "", "x-amz-object-attributes", "ETag"));
    for (String target :
        List.of("/box/o", "/box/link", "/vault/none", "/box/none?versionId=null")) {
      expect(403, ann.key.ask("HEAD", target, ""));
    }

    expect(204, boss.key.ask("PUT", "/box?policy", ofBucket("Allow ListBucket box")));
    expect(
        404,
        stranger.key.ask(
            "HEAD", "/box/none", "", "x-amz-expected-bucket-owner", "AUTH_" + account));
  }

  @Test
  void aRefusalToPassOnRightsNamesThem() throws Exception {
    S3Asker key = boss.limitedTo("Allow PutLifecycleConfiguration box", "Allow DeleteObject box/*");

    assertThat(expect(403, key.ask("PUT", "/box?lifecycle", LIFECYCLE)).body())
        .contains("also needs s3:DeleteObjectVersion for all objects of the bucket");
  }

  private List<String> warnings(User by, String query, Map<String, Object> fields)
      throws Exception {
    String body = JsonMapper.shared().writeValueAsString(fields);
    return JsonMapper.shared()
        .readTree(by.api(200, "POST", "/api/v1/policy-warnings" + query, body).body())
        .path("warnings")
        .valueStream()
        .map(JsonNode::asString)
        .toList();
  }

  @Test
  void aDenyThatBindsNobodyGetsWarningsAlsoBeforeItIsStored() throws Exception {
    String denial = policy("Deny * vault*", "Deny GetObject* box/*", "Deny GetObject* Box/*");
    operator.api(
        201, "POST", "/api/v1/users", json("{'user': '" + account + ":bob', 'groups': ['dev']}"));
    List<String> groups = List.of("staff", "dev", ".admin", account, "staf", ".reseller_admin");
    List<String> logins = List.of(ann.login, account + ":an");

    assertThat(warnings(boss, "", Map.of("policy", denial, "users", logins, "groups", groups)))
        .satisfiesExactly(
            one -> assertThat(one).contains("bucket \"Box\""),
            one -> assertThat(one).contains("no user " + account + ":an "),
            one -> assertThat(one).contains("are operators"),
            one -> assertThat(one).contains("group \"staf\""));
    assertThat(boss.api(200, "GET", POLICIES, "").body()).doesNotContain(ann.login);
    assertThat(warnings(operator, "?account=T0", Map.of("policy", policy("Deny * *"))))
        .containsExactly("The account T0 has no users, so the Deny binds nobody.");
    assertThat(boss.api(200, "PUT", POLICIES + "/p", denial).body()).contains("Box");
    assertThat(boss.api(200, "POST", POLICIES + "/p/attach", json("{'groups': ['staf']}")).body())
        .contains("binds nobody");
    ann.api(403, "POST", "/api/v1/policy-warnings", "");
    boss.api(403, "POST", "/api/v1/policy-warnings?account=far", "");
    boss.api(400, "POST", "/api/v1/policy-warnings", json("{'policy': '{}'}"));
  }

  @Test
  void whatIsPlannedCountsForWarnings() throws Exception {
    assertThat(
            warnings(
                operator,
                "?account=new",
                Map.of(
                    "policy", policy("Deny GetObject* soon/*"),
                    "users", List.of("new:a", "new:op"),
                    "groups", List.of("dev"),
                    "planned_buckets", List.of("soon"),
                    "planned_users",
                        Map.of("new:a", List.of("dev"), "new:op", List.of(".reseller_admin")))))
        .containsExactly("new:op is an operator: attached policies have no effect.");
  }

  @ParameterizedTest
  @CsvSource({
    "OWN:ann, ''",
    "AUTH_OWN:ann, ''",
    "arn:aws:iam::OWN:root, ''",
    "staff, ''",
    "far:nobody, ''",
    "OWN:an, no user",
    "staf, no user",
    "Far:ann, no account Far"
  })
  void aBucketPolicyThatDeniesToNobodyGetsAWarning(String name, String warning) throws Exception {
    String principal = "{\"AWS\": \"" + name.replace("OWN", account) + "\"}";
    String denial = ofBucket("Deny GetObject* new/*").replace("\"*\"", principal);

    List<String> found = warnings(boss, "", Map.of("bucket", "new", "policy", denial));

    assertThat(found).hasSize(warning.isEmpty() ? 0 : 1).allMatch(one -> one.contains(warning));
  }

  @Test
  void aRemovedUserLosesAllAttachments() throws Exception {
    String login = account + ":bob";
    operator.api(201, "POST", "/api/v1/users", json("{'user': '" + login + "'}"));
    assertThat(boss.api(200, "POST", POLICIES + "/readwrite/attach", users(login)).body())
        .contains(login);

    operator.api(204, "DELETE", "/api/v1/users/" + login, "");

    assertThat(boss.api(200, "GET", POLICIES, "").body()).doesNotContain(login);
  }
}
