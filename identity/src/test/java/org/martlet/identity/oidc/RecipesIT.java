package org.martlet.identity.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.http.QueryString;
import org.martlet.common.runtime.ManualClock;
import org.martlet.identity.ExternalUser;
import org.martlet.identity.Subject;
import org.martlet.identity.Verification;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Each recipe of the manual against the double. No request goes to the recipe's own issuer.
class RecipesIT {
  /// What a provider says, in its tokens or only at UserInfo.
  ///
  /// @param claims JSON, with a place for the value that tells a member from a stranger
  private record Said(boolean atUserInfo, String claims, String member, String stranger) {}

  private static final Said GROUPS =
      new Said(false, "{'groups': ['all', '%s']}", "staff", "guests");
  private static final Said THIN = new Said(true, GROUPS.claims, "staff", "guests");
  private static final Map<String, Said> PROVIDERS =
      Map.ofEntries(
          Map.entry(
              "Keycloak",
              new Said(
                  false, "{'realm_access': {'roles': ['%s']}}", "photo-editors", "offline_access")),
          Map.entry(
              "Authentik",
              new Said(
                  false,
                  "{'groups': ['%s'], 'email': 'a@example.org', 'email_verified': false}",
                  "staff",
                  "guests")),
          Map.entry("Authelia", THIN),
          Map.entry("Dex", GROUPS),
          Map.entry("Okta", THIN),
          Map.entry(
              "Microsoft Entra ID",
              new Said(
                  false,
                  "{'oid': '1-2', 'roles': ['%s'], '_claim_names': {'groups': 'src1'}}",
                  "Photos.Edit",
                  "Other")),
          Map.entry(
              "Google",
              new Said(
                  false, "{'hd': '%s', 'email_verified': true}", "example.com", "example.net")),
          Map.entry(
              "Auth0",
              new Said(false, "{'https://example.org/roles': ['%s']}", "photo-editors", "guests")),
          Map.entry(
              "Amazon Cognito", new Said(false, "{'cognito:groups': ['%s']}", "staff", "guests")),
          Map.entry(
              "Zitadel",
              new Said(
                  true,
                  "{'urn:zitadel:iam:org:project:roles': {'editor': {'%s': 'example.org'}}}",
                  "ORGANIZATION_ID",
                  "7")),
          Map.entry("GitLab", new Said(true, "{'groups': ['%s/storage']}", "example", "other")),
          Map.entry(
              "GitLab CI",
              new Said(
                  false,
                  "{'sub': 'project_path:a/b:ref_type:branch:ref:main', 'project_id': '%s', 'ref_protected': 'true'}",
                  "20",
                  "21")),
          Map.entry(
              "GitHub Actions",
              new Said(
                  false,
                  "{'sub': 'repo:a/b:ref:refs/heads/main', 'repository_id': '%s', 'ref': 'refs/heads/main'}",
                  "74",
                  "75")),
          Map.entry(
              "Kubernetes",
              new Said(
                  false,
                  "{'sub': 'system:serviceaccount:default:%s', 'aud': ['martlet']}",
                  "backup",
                  "default")));

  static Stream<String> titles() throws IOException {
    return sections().map(section -> section.lines().findFirst().orElseThrow());
  }

  private static Stream<String> sections() throws IOException {
    String page = Files.readString(Path.of("../docs/run/openid-connect.md"));
    String recipes = page.split("\n## Recipes ")[1].split("\n## ")[0];
    return Stream.of(recipes.split("\n### ")).skip(1);
  }

  @ParameterizedTest
  @MethodSource("titles")
  void aRecipeLetsInItsUsersAndNoOthers(String title) throws Exception {
    String section =
        sections().filter(one -> one.startsWith(title + "\n")).findFirst().orElseThrow();
    String table =
        section
            .split("```(toml)?\n")[1]
            .replace("[[identity.oidc]]", "")
            .replace("identity.oidc.", "")
            .replaceFirst("client_secret_file = .*", "client_secret = '" + TestIssuer.SECRET + "'");
    assertThat(section).containsIgnoringCase("tried");
    assertThat(ConfigReader.parse(title, table, OidcConfig::read).warnings()).isEmpty();

    Said said = PROVIDERS.get(title);
    assertThat(user(table, said, said.member))
        .map(ExternalUser::policies)
        .contains(List.of("readwrite"));
    assertThat(user(table, said, said.stranger)).isEmpty();
  }

  private static Optional<ExternalUser> user(String table, Said said, String value) {
    ManualClock clock = new ManualClock();
    Map<String, Object> claims =
        JsonMapper.shared()
            .readValue(
                said.claims.formatted(value).replace('\'', '"'),
                new TypeReference<HashMap<String, Object>>() {});
    try (FakeIssuer issuer = FakeIssuer.start(clock)) {
      OidcConfig config =
          TestIssuer.config(
              table
                  .replaceFirst(
                      "(?m)^issuer = .*", "timeout = '2 min'\nissuer = '" + issuer.url() + "'")
                  .replaceFirst("(?m)^client_id = .*", "client_id = 'martlet'")
                  .replaceAll("(?m)^(jwks_url|ca|bearer_token_file) = .*", ""));
      OidcProvider provider = new OidcProvider(config, clock);
      (said.atUserInfo ? issuer.atUserInfo : issuer.overrides).putAll(claims);
      Subject subject =
          provider
              .codeFlow()
              .map(flow -> signOn(issuer, flow))
              .orElseGet(
                  () -> ((Verification.Valid) provider.verify(issuer.token(claims))).subject());
      return config.rules().map(subject, "any");
    }
  }

  private static Subject signOn(FakeIssuer issuer, CodeFlow flow) {
    issuer.user("ann");
    CodeFlow.Attempt attempt = CodeFlow.Attempt.to(TestIssuer.REDIRECT, new Random(1));
    QueryString response = QueryString.parse(issuer.visit(flow.begin(attempt), "ann"));
    return ((CodeFlow.Granted) flow.finish(attempt, response)).subject();
  }
}
