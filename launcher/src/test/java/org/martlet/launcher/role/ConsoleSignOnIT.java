package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.config.ConfigException;
import org.martlet.common.http.QueryString;
import org.martlet.common.runtime.ManualClock;
import org.martlet.identity.ldap.FakeDirectory;
import org.martlet.identity.oidc.FakeIssuer;
import org.martlet.identity.oidc.TestIssuer;
import org.martlet.launcher.role.ConsoleRig.Browser;
import org.martlet.launcher.role.ConsoleRig.Reply;

/// The sessions of external users.
class ConsoleSignOnIT {
  private static final String ANN = "photos:id-ann@corp";
  private static final String LOCAL =
      """
      [[tempauth.user]]
      account = "admin"
      user = "admin"
      key = "right"
      """;
  private static final String RULES =
      """
      [[identity.oidc.rule]]
      claims = { "realm_access.roles" = "staff" }
      account = "photos"
      [[identity.oidc.rule]]
      claims = { "realm_access.roles" = "operators" }
      account = "photos"
      groups = [".reseller_admin"]
      """;

  private final ManualClock clock = new ManualClock();
  private final FakeIssuer issuer = FakeIssuer.start(clock);
  private ConsoleRig rig;
  private Browser browser;

  @BeforeEach
  void start() throws ConfigException {
    issuer.user("ann", "staff");
    configure(RULES);
  }

  private void configure(String more) throws ConfigException {
    rig = new ConsoleRig(LOCAL + "[[identity.oidc]]\n" + issuer.table("corp") + more, clock);
    browser = rig.new Browser();
  }

  @AfterEach
  void stop() {
    issuer.close();
  }

  private Reply depart(String provider, String page, String place) {
    return browser.post(
        "session/depart", Map.of("provider", provider, "page", page, "place", place));
  }

  private Map<String, String> visit(String place) {
    return Map.of(
        "query",
        issuer.visit(URI.create(depart("corp", TestIssuer.REDIRECT, place).get("url")), "ann"));
  }

  private Reply signOn() {
    return browser.post("session/arrive", visit("#/files/a/"));
  }

  private Reply signIn(String user, String key) {
    return browser.post("session/start", Map.of("user", user, "key", key));
  }

  private Reply resumeAfter(int minutes) {
    clock.advance(Duration.ofMinutes(minutes));
    return browser.post("session/resume", Map.of());
  }

  private static void assertRefused(Reply reply, int status, String text) {
    assertThat(reply.text()).contains(text);
    assertThat(reply.status()).isEqualTo(status);
  }

  @Test
  void anOperatorUnderADenyCannotChangeRings() throws ConfigException {
    configure(RULES + "policies = ['deny']");
    issuer.user("ann", "operators");

    assertThat(signOn().get("operator")).isEqualTo("false");
    assertRefused(browser.post("cluster/push", Map.of()), 403, "Only members");
  }

  @Test
  void theAuditLogHasLogInsAndRefusalsWithoutTheirSecrets() {
    signIn("admin:admin", "hush");
    Map<String, String> back = visit("");
    String token = browser.post("session/arrive", back).get("token");
    resumeAfter(1);
    browser.post("cluster/push", Map.of());

    assertThat(rig.audited)
        .map(
            entry ->
                Stream.of("kind", "actions", "user", "claimed")
                    .map(name -> entry.getOrDefault(name, "-").toString())
                    .collect(Collectors.joining(" ")))
        .containsExactly(
            "refusal [console:LogIn] - admin:admin",
            "login [console:LogIn] " + ANN + " -",
            "refusal [ring:Push] " + ANN + " -");
    assertThat(rig.audited.toString())
        .contains("The user name or the password is wrong")
        .doesNotContain("hush", token, QueryString.parse(back.get("query")).get("code"));
  }

  @Test
  void aSignOnLeadsBackToItsPlaceAndToNoOtherSite() {
    Reply session = signOn();
    assertThat(Stream.of("user", "name", "account", "place").map(session::get))
        .containsExactly(ANN, "ann", "AUTH_photos", "#/files/a/");
    assertThat(browser.cookies).containsOnlyKeys("martlet-session", "martlet-renewal");
    assertThat(resumeAfter(9).get("seconds")).as("not renewed yet").isEqualTo("3060");
    for (String place : List.of("//other.example/", "#/" + "x".repeat(5000))) {
      assertThat(browser.post("session/arrive", visit(place)).text()).contains("\"place\":\"\"");
    }
    browser.post("session/end", Map.of());
    assertThat(browser.cookies).isEmpty();
  }

  @Test
  void onlyTheBrowserThatLeftCanArriveAndOnlyInTime() {
    Map<String, String> first = visit("");
    assertRefused(rig.new Browser().post("session/arrive", first), 401, "another browser");
    Map<String, String> second = visit("");
    assertRefused(browser.post("session/arrive", first), 401, "another sign-on");
    clock.advance(Duration.ofMinutes(10));
    assertRefused(browser.post("session/arrive", second), 401, "took too long");
  }

  @Test
  void wrongProvidersAndAddressesAreRefused() throws ConfigException {
    assertRefused(depart("other", TestIssuer.REDIRECT, ""), 400, "no such provider");
    assertRefused(depart("corp", "javascript:/", ""), 400, "not the address");
    configure("redirect_url = 'https://console.example/'\n" + RULES);
    assertRefused(depart("corp", TestIssuer.REDIRECT, ""), 400, "https://console.example/");
  }

  @Test
  void renewalsFollowTheClaimsAndTheRules() {
    issuer.user("ann", "operators");
    assertThat(signOn().get("operator")).isEqualTo("true");
    issuer.user("ann", "staff");
    assertThat(resumeAfter(10).get("operator")).isEqualTo("false");
    assertRefused(browser.get("api/cluster/status"), 403, "Only operators");
    issuer.user("ann", "guests");
    assertThat(resumeAfter(10).text()).isEqualTo("{}");
    assertRefused(signOn(), 403, "No rule gives you an account");
  }

  private static final String BY_GROUP =
      "rule = [{claims = {groups = 'staff'}, account = 'photos'}]";

  @Test
  void aRuleSeesTheGroupsOfUserInfoAndTheAuditLogWhatCame() throws ConfigException {
    configure(BY_GROUP);
    issuer.atUserInfo.put("groups", List.of("guests"));
    assertRefused(signOn(), 403, "No rule gives you an account");
    assertThat(rig.audited.getLast().toString())
        .contains("name=ann", "groups,iat", "groups = [guests]");

    issuer.atUserInfo.put("groups", List.of("staff"));

    assertThat(signOn().get("user")).isEqualTo(ANN);
    assertThat(rig.audited.getLast().toString()).contains("name=ann");
  }

  @Test
  void aFailureOfUserInfoStopsOnlyTheSignOnsThatNeedItAndEndsNoSession() throws ConfigException {
    issuer.userInfoFault = FakeIssuer.UserInfoFault.AWAY;
    assertThat(signOn().get("user")).isEqualTo(ANN);
    configure(BY_GROUP);
    issuer.atUserInfo.put("groups", List.of("staff"));
    assertRefused(signOn(), 403, "UserInfo has failed");

    issuer.userInfoFault = FakeIssuer.UserInfoFault.NONE;
    signOn();
    issuer.userInfoFault = FakeIssuer.UserInfoFault.AWAY;
    assertThat(resumeAfter(30).get("seconds")).isEqualTo("1800");
    issuer.userInfoFault = FakeIssuer.UserInfoFault.NONE;
    assertThat(resumeAfter(1).get("seconds")).isEqualTo("3600");
  }

  @Test
  void renewalsNeedNoIdToken() {
    issuer.renewsIdTokens = false;
    signOn();
    for (int i = 0; i < 4; i++) {
      assertThat(resumeAfter(30).get("seconds")).isEqualTo("3600");
    }
    issuer.user("ann", "guests");
    assertThat(resumeAfter(10).text()).isEqualTo("{}");
  }

  @Test
  void deferredGroupsAreRefusedOnlyIfAPolicyNeedsThem() throws ConfigException {
    issuer.overrides.put("_claim_names", Map.of("groups", "src1"));
    issuer.user("ann", "operators");
    assertThat(signOn().get("user")).isEqualTo(ANN);
    configure(RULES + "policies = ['deny']");
    assertRefused(signOn(), 403, "the policy deny needs jwt:groups");
  }

  @Test
  void twoHundredGroupsFitIntoTheCookies() {
    Random random = new Random(1);
    issuer.overrides.put(
        "groups",
        Stream.generate(() -> new UUID(random.nextLong(), random.nextLong()).toString())
            .limit(200)
            .toList());
    assertThat(signOn().get("name")).isEqualTo("ann");
    assertThat(resumeAfter(30).get("seconds")).isEqualTo("3600");
  }

  @Test
  void aSessionEndsWithItsUser() {
    signOn();
    issuer.remove("ann");
    assertThat(resumeAfter(10).text()).isEqualTo("{}");
    assertThat(browser.cookies).isEmpty();
  }

  @Test
  void renewalsEndAfterTwelveHours() {
    signOn();
    for (int i = 1; i < 24; i++) {
      assertThat(resumeAfter(30).get("user")).isEqualTo(ANN);
    }
    assertThat(resumeAfter(30).text()).isEqualTo("{}");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4000})
  void withoutARefreshTokenThatFitsASessionLastsAnHour(int length) {
    issuer.refreshTokensOf(length);
    signOn();
    assertThat(resumeAfter(59).get("seconds")).isEqualTo("60");
    assertThat(resumeAfter(1).text()).isEqualTo("{}");
  }

  @Test
  void anOutageStopsOnlyNewSignOns() {
    signOn();
    Map<String, String> response = visit("");
    issuer.away(true);
    assertRefused(browser.post("session/arrive", response), 503, "identity provider");
    assertThat(resumeAfter(30).get("seconds")).isEqualTo("1800");
    assertRefused(depart("corp", TestIssuer.REDIRECT, ""), 503, "identity provider");
    issuer.away(false);
    assertThat(resumeAfter(1).get("seconds")).isEqualTo("3600");
    issuer.away(true);
    assertThat(browser.get("api/samples").text()).contains("\"label\":\"corp\"");
    signIn("admin:admin", "right");
    assertThat(resumeAfter(30).get("user")).isEqualTo("admin:admin");
  }

  @Test
  void signingOutEndsACopyOfTheCookieThatWasRenewedSince() {
    String token = signOn().get("token");
    Browser thief = rig.new Browser();
    thief.cookies.putAll(browser.cookies);
    assertThat(thief.cookies.get("martlet-session")).doesNotContain(token);
    clock.advance(Duration.ofMinutes(10));
    assertThat(thief.post("session/resume", Map.of()).get("token")).isNotIn("", token);

    browser.post("session/end", Map.of());

    assertThat(thief.post("session/resume", Map.of()).text()).isEqualTo("{}");
  }

  @Test
  void theLinksOfAnExternalUserOutlastTheSessionButNoRevocation() throws InterruptedException {
    String author = rig.authors.seal(signOn().get("user"), "AUTH_photos");
    clock.advance(Duration.ofDays(7));
    assertThat(rig.authors.isCurrent(author, "AUTH_photos")).isTrue();
    assertThat(rig.authors.isCurrent(author, "AUTH_other")).isFalse();
    rig.revocations.revoke("id-ann@corp");
    assertThat(rig.authors.isCurrent(author, "AUTH_photos")).isFalse();
  }

  @Test
  void aRevokedSessionStaysOver() throws InterruptedException {
    signOn();
    String renewal = browser.cookies.get("martlet-renewal");
    String ticket = browser.post("tickets", Map.of("path", "/v1/a/c/o")).get("url");
    rig.revocations.revoke("id-ann@corp");
    assertThat(resumeAfter(10).text()).isEqualTo("{}");
    assertRefused(browser.get(ticket), 403, "This link is over");
    signOn();
    browser.cookies.put("martlet-renewal", renewal);
    assertThat(resumeAfter(10).get("seconds")).as("not renewed").isEqualTo("3000");
  }

  @Test
  void aTicketIsGoodForOneObjectAndHidesTheToken() {
    String token = signOn().get("token");
    String url = browser.post("tickets", Map.of("path", "/v1/a/c/o")).get("url");
    String zip = browser.post("tickets", Map.of("path", "/v1/a/c/", "zip", true)).get("url");
    String ticket = url.split("/")[1];
    assertThat(ticket + new String(Base64.getUrlDecoder().decode(ticket.split("\\.")[1]), UTF_8))
        .doesNotContain(token);
    browser.cookies.put("martlet-session", ticket);
    assertThat(resumeAfter(59).text()).isEqualTo("{}");
    assertThat(browser.get(url).text()).isEqualTo(ANN);
    assertThat(browser.get(zip + "&only=o").text()).startsWith("PK").contains(ANN);
    assertRefused(browser.get(url + "2"), 403, "This link is over");
    clock.advance(Duration.ofMinutes(1));
    assertRefused(browser.get(url), 403, "This link is over");
  }

  @Test
  void aDirectorysUsersTakeTheForm(@TempDir Path files) throws Exception {
    try (FakeDirectory directory = FakeDirectory.start(files)) {
      configure(
          "[[identity.ldap]]\n"
              + directory.table().replace("\"corp\"", "'dir'")
              + "rule = [{claims = {sub = '*'}, account = 'films'}]");
      assertThat(browser.get("api/samples").get("directory")).isEqualTo("true");
      assertRefused(signIn("ann", ""), 401, "wrong");
      signIn("Ann@dir", "password of ann");
      assertThat(resumeAfter(59).get("user")).isEqualTo("films:ann@dir");
      assertThat(resumeAfter(1).text()).isEqualTo("{}");
      // Neither other spellings nor a right key in between give more guesses.
      for (int i = 0; i < 10; i++) {
        assertRefused(signIn("ann" + " ".repeat(i), "guess " + i), 401, "wrong");
        signIn("admin:admin", "right");
      }
      assertRefused(signIn("ANN", "one more"), 429, "Too many wrong");
    }
    assertRefused(signIn("bob", "any"), 503, "identity provider");
    assertThat(signIn("admin:admin", "right").status()).isEqualTo(200);
  }

  @Test
  void damagedCookiesAreNoCookies() {
    signOn();
    Map<String, String> response = visit("");
    Map<String, String> whole = Map.copyOf(browser.cookies);
    Random random = new Random(34);
    for (int i = 0; i < 100; i++) {
      whole.forEach(
          (name, value) ->
              browser.cookies.put(
                  name,
                  new StringBuilder(value)
                      .insert(random.nextInt(value.length() - 2), (char) random.nextInt(33, 127))
                      .toString()));
      assertThat(resumeAfter(0).text()).isEqualTo("{}");
      assertRefused(browser.post("session/arrive", response), 401, "another browser");
    }
  }
}
