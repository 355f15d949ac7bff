package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.martlet.common.http.QueryString;
import org.martlet.identity.oidc.FakeIssuer;
import org.martlet.identity.oidc.FakeIssuer.UserInfoFault;

/// No incomplete token gives a right that the complete one would not give. Rules, identity policies
/// and bucket policies are random, and so are the users.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IncompleteTokensIT {
  private static final long SEED = Long.getLong("property.seed", 52);
  private static final int ROLES = 12;
  private static final int POLICIES = 4;
  private static final List<String> CLAIMS = List.of("groups", "roles");
  private static final List<String> VALUES = List.of("staff", "contractors", "box1");
  private static final List<String> BUCKETS = List.of("box1", "box2", "box3", "payroll");
  private static final String NO_CONTRACTORS =
      "'Effect': 'Deny', 'Action': 's3:*', 'Resource': 'arn:aws:s3:::payroll', 'Condition': {'ForAnyValue:StringEquals': {'jwt:groups': 'contractors'}}";

  private final Random random = new Random(SEED);
  private final FakeIssuer issuer = FakeIssuer.start(InstantSource.system());
  private ProxyFixture proxy;

  @BeforeAll
  void start() throws Exception {
    String rules = rules();
    String table =
        "[[identity.oidc]]\nname = '%s'\naudiences = ['%1$s']\nissuer = '"
            + issuer.url()
            + "'\ntimeout = '2 min'\n%s\n"
            + rules;
    proxy =
        ProxyFixture.withS3Port(
            "unique_bucket_names = false\n"
                + table.formatted("all", "policy_claims = ['groups', 'roles']")
                + table.formatted(
                    "strict",
                    "policy_claims = ['groups', 'roles']\nexpected_claims = ['groups', 'roles']")
                + table.formatted("narrow", "policy_claims = ['roles']"));
    fill("test:tester", "testing");
    fill("test2:tester2", "testing2");
  }

  @AfterAll
  void stop() {
    issuer.close();
    proxy.close();
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String rules() {
    String rule =
        "[[identity.oidc.rule]]\nrole = '%s'\nclaims = {%s = '%s'}\naccount = '%s'\npolicies = [%s]\n";
    StringBuilder rules = new StringBuilder();
    rules.append(
        rule.formatted("", "roles", "visitor", "test", "'readwrite'").replace("role = ''\n", ""));
    rules.append(rule.formatted("plain", "roles", "staff", "test", "'readwrite'"));
    rules.append(rule.formatted("guarded", "roles", "staff", "test", "'readwrite', 'guard'"));
    for (int role = 0; role < ROLES; role++) {
      for (int i = random.nextInt(3); i > 0; i--) {
        rules.append(
            rule.formatted(
                "r" + role,
                any(CLAIMS),
                any(VALUES),
                any(List.of("test", "test", "test2")),
                "'p" + random.nextInt(POLICIES) + "'"));
      }
      rules.append(
          rule.formatted(
              "r" + role,
              "sub",
              "ann",
              "test",
              any(List.of("'readwrite'", "'readwrite'", "'p0'"))));
    }
    return rules.toString();
  }

  private String statement(String bucket) {
    String claim = "jwt:" + any(CLAIMS);
    String condition =
        any(
            List.of(
                "'ForAnyValue:StringEquals': {'%s': '%s'}",
                "'ForAllValues:StringEquals': {'%s': '%s'}",
                "'StringNotEquals': {'%s': '%s'}",
                "'StringLikeIfExists': {'%s': '%s*'}",
                "'Null': {'%s': 'true'}",
                "'Null': {'%s': 'false'}"));
    return "'Effect': '%s', 'Action': 's3:ListBucket', 'Resource': 'arn:aws:s3:::%s', 'Condition': {%s}"
        .formatted(any(List.of("Allow", "Deny")), bucket, condition.formatted(claim, any(VALUES)));
  }

  private static String policy(String principal, String... statements) {
    return Stream.of(statements)
        .map(one -> "{" + principal + one + "}")
        .collect(Collectors.joining(",", "{'Version': '2012-10-17', 'Statement': [", "]}"))
        .replace('\'', '"');
  }

  private void fill(String login, String key) throws Exception {
    String token = proxy.token(login, key);
    S3Asker owner = new S3Asker(proxy, proxy.s3Port(), login, key);
    String users = "'Principal': {'AWS': ['test:ann@all', 'test:ann@strict', 'test:ann@narrow']}, ";
    for (String bucket : BUCKETS) {
      String statement = bucket.equals("payroll") ? NO_CONTRACTORS : statement(bucket);
      succeeds(owner.ask("PUT", "/" + bucket, ""));
      succeeds(owner.ask("PUT", "/" + bucket + "?policy", policy(users, statement)));
    }
    Map<String, String> named = new HashMap<>(Map.of("guard", policy("", NO_CONTRACTORS)));
    for (int i = 0; i < POLICIES; i++) {
      String byVariable =
          "'Effect': '%s', 'Action': 's3:ListBucket', 'Resource': 'arn:aws:s3:::${jwt:%s}'"
              .formatted(i % 2 == 0 ? "Allow" : "Deny", any(CLAIMS));
      named.put("p" + i, policy("", statement(any(BUCKETS)), byVariable));
    }
    for (Map.Entry<String, String> one : named.entrySet()) {
      succeeds(
          proxy.ask(
              "PUT", "/api/v1/policies/" + one.getKey(), one.getValue(), "X-Auth-Token", token));
    }
  }

  private static void succeeds(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isLessThan(300);
  }

  private HttpResponse<String> assume(String role, Map<String, Object> claims, String accessToken)
      throws Exception {
    Map<String, Object> all = new HashMap<>(Map.of("sub", "ann", "aud", "all"));
    all.putAll(claims);
    QueryString form =
        QueryString.empty()
            .add("Action", "AssumeRoleWithWebIdentity")
            .add("RoleArn", "role/" + role)
            .add("WebIdentityToken", issuer.token(all))
            .add("WebIdentityAccessToken", accessToken);
    return proxy.askAt(
        proxy.s3Port(),
        "POST",
        "/",
        form.toString(),
        "Content-Type",
        "application/x-www-form-urlencoded");
  }

  private static String element(HttpResponse<String> response, String name) {
    return response.body().split("</?" + name + ">")[1];
  }

  /// The buckets that the new key can list, as `ACCOUNT/BUCKET`.
  private Set<String> rights(HttpResponse<String> issued) throws Exception {
    Set<String> rights = new TreeSet<>();
    assertThat(issued.statusCode()).as(issued.body()).isIn(200, 403);
    if (issued.statusCode() == 403) {
      return rights;
    }
    S3Asker key =
        new S3Asker(
            proxy,
            proxy.s3Port(),
            element(issued, "AccessKeyId"),
            element(issued, "SecretAccessKey"));
    for (String bucket : BUCKETS) {
      HttpResponse<String> listing =
          key.ask("GET", "/" + bucket, "", "x-amz-security-token", element(issued, "SessionToken"));
      assertThat(listing.statusCode()).as(listing.body()).isIn(200, 403);
      if (listing.statusCode() == 200) {
        rights.add(element(issued, "AssumedRoleId").split(":")[0] + "/" + bucket);
      }
    }
    return rights;
  }

  private static Map<String, Object> with(Map<String, Object> claims, String name, Object value) {
    Map<String, Object> changed = new HashMap<>(claims);
    changed.put(name, value);
    return changed;
  }

  @Test
  void aRoleThatNoRuleHasLimitsTheKeyOrIsRefused() throws Exception {
    Map<String, Object> guest = Map.of("roles", "visitor", "groups", "staff");
    assertThat(rights(assume("any", guest, ""))).contains("test/payroll");
    HttpResponse<String> limited = assume("writeonly", guest, "");
    succeeds(limited);
    assertThat(rights(limited)).isEmpty();
    assertThat(assume("auditor", guest, "").body()).contains("names no policy");
  }

  @Test
  void aDenyOnAGroupHoldsForAUserWhoseGroupsAreDeferred() throws Exception {
    Map<String, Object> staff = Map.of("roles", "staff", "preferred_username", "ann@example.com");
    Map<String, Object> deferred = with(staff, "_claim_names", Map.of("groups", "src1"));

    assertThat(rights(assume("plain", with(staff, "groups", "staff"), "")))
        .contains("test/payroll");
    assertThat(rights(assume("plain", with(staff, "groups", "contractors"), "")))
        .doesNotContain("test/payroll");
    HttpResponse<String> issued = assume("plain", deferred, "");
    succeeds(issued);
    assertThat(rights(issued)).doesNotContain("test/payroll");
    assertThat(assume("guarded", deferred, "").body())
        .contains("AccessDenied", "the policy guard needs jwt:groups");
    assertThat(proxy.audited.toString()).contains("name=ann@example.com", "withheld=groups: ");
  }

  @Test
  void theLastOfTwoHundredGroupsCounts() throws Exception {
    Random ids = new Random(1);
    for (String last : List.of("staff", "contractors")) {
      List<String> groups =
          new ArrayList<>(
              IntStream.range(0, 199)
                  .mapToObj(i -> new UUID(ids.nextLong(), ids.nextLong()).toString())
                  .toList());
      groups.add(last);
      HttpResponse<String> issued =
          assume("guarded", Map.of("roles", "staff", "groups", groups), "");

      succeeds(issued);
      assertThat(rights(issued).contains("test/payroll")).isEqualTo(last.equals("staff"));
    }
  }

  @Test
  @Tag("identity")
  void noIncompleteTokenGivesMoreThanTheCompleteOne() throws Exception {
    int granted = 0;
    for (int round = 0; round < 5 * ROLES; round++) {
      String role = "r" + round % ROLES;
      Map<String, Object> user = new HashMap<>();
      CLAIMS.forEach(
          claim -> user.put(claim, VALUES.stream().filter(any -> random.nextBoolean()).toList()));
      Set<String> complete = rights(assume(role, user, ""));
      for (Map.Entry<String, HttpResponse<String>> form : incomplete(role, user).entrySet()) {
        Set<String> rights = rights(form.getValue());
        assertThat(complete)
            .as("%s of %s as %s; -Dproperty.seed=%d", form.getKey(), user, role, SEED)
            .containsAll(rights);
        granted += rights.size();
      }
      assertThat(rights(assume(role, Map.of(), issuer.accessToken(with(user, "sub", "ann")))))
          .as("all by UserInfo")
          .isEqualTo(complete);
    }
    assertThat(granted).as("rights that need no missing claim").isPositive();
  }

  /// What STS says to each way in which one of the user's claims can be missing.
  private Map<String, HttpResponse<String>> incomplete(String role, Map<String, Object> user)
      throws Exception {
    String claim = any(CLAIMS);
    Map<String, Object> rest = new HashMap<>(user);
    List<?> values = (List<?>) rest.remove(claim);
    Map<String, Object> deferred = with(rest, "_claim_names", Map.of(claim, "src1"));
    Map<String, HttpResponse<String>> forms = new HashMap<>();
    forms.put("deferred", assume(role, deferred, ""));
    forms.put("in part", assume(role, with(deferred, claim, values.stream().skip(1).toList()), ""));
    forms.put("hasgroups", assume(role, Map.of("roles", user.get("roles"), "hasgroups", true), ""));
    forms.put("expected", assume(role, with(rest, "aud", "strict"), ""));
    forms.put("not carried", assume(role, with(user, "aud", "narrow"), ""));
    forms.put(
        "deferred at UserInfo",
        assume(role, Map.of(), issuer.accessToken(with(deferred, "sub", "ann"))));
    forms.put(
        "empty at UserInfo",
        assume(role, deferred, issuer.accessToken(Map.of("sub", "ann", claim, List.of()))));
    issuer.userInfoFault = any(Stream.of(UserInfoFault.values()).skip(1).toList());
    forms.put(
        "UserInfo " + issuer.userInfoFault,
        assume(role, rest, issuer.accessToken(with(user, "sub", "ann"))));
    issuer.userInfoFault = UserInfoFault.NONE;
    return forms;
  }
}
