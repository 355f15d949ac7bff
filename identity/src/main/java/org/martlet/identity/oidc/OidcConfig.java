package org.martlet.identity.oidc;

import com.google.common.collect.ImmutableMap;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;
import org.martlet.identity.MappingRules;
import org.martlet.identity.Provider;
import org.martlet.identity.ProviderLink;

/// One table `[[identity.oidc]]`.
///
/// @param issuer exactly as in the claim `iss`
/// @param audiences a token's `aud` must have one of these
/// @param client present if people sign in to the console with this provider
public record OidcConfig(
    String name,
    String issuer,
    List<String> audiences,
    ClaimUse claims,
    Source source,
    Optional<Client> client,
    MappingRules rules) {
  private static final List<String> POLICY_CLAIMS =
      List.of("sub", "iss", "aud", "preferred_username", "upn", "email", "groups");

  /// Martlet sets these itself, or could not follow them.
  private static final String OWN_PARAMETERS =
      "response_(type|mode)|client_(id|secret)|redirect_uri|scope|state|nonce|code_challenge.*|request(_uri)?";

  /// Where claims come from, and what they serve for.
  ///
  /// @param subject the claim that names a user
  /// @param ofPolicies the claims that policies can use, as `jwt:NAME`
  /// @param expected if one of these does not come, it counts as withheld, not as empty
  public record ClaimUse(
      String subject, List<String> ofPolicies, List<String> expected, boolean asksUserInfo) {
    public ClaimUse {
      ofPolicies = List.copyOf(ofPolicies);
      expected = List.copyOf(expected);
      checkNames("subject_claim", List.of(subject));
      checkNames("policy_claims", ofPolicies);
      checkNames("expected_claims", expected);
    }

    private static void checkNames(String key, List<String> names) {
      if (names.stream().anyMatch(claim -> claim.matches("\\s*|jwt:.*"))) {
        throw new IllegalArgumentException(key + " must name claims, without \"jwt:\"");
      }
    }
  }

  /// How to get the issuer's keys.
  ///
  /// @param jwksUrl replaces the one that discovery names
  /// @param bearerTokenFile has a token for discovery and keys; it is read for each request
  public record Source(ProviderLink link, Optional<URI> jwksUrl, Optional<Path> bearerTokenFile) {}

  /// The console, as the provider knows it.
  ///
  /// @param secret empty for a public client
  /// @param label the provider's name on the button
  /// @param redirectUrl the only address of the console at which sign-on works
  /// @param parameters further ones for the request with which a browser goes to the provider
  public record Client(
      String id,
      Optional<Secret> secret,
      List<String> scopes,
      String label,
      Optional<URI> redirectUrl,
      Map<String, String> parameters) {
    public Client {
      parameters = ImmutableMap.copyOf(parameters);
      for (String name : parameters.keySet()) {
        if (name.matches(OWN_PARAMETERS) || !name.matches("[\\w.:-]+")) {
          throw new IllegalArgumentException(
              "authorization_parameters cannot have \""
                  + name
                  + "\": it is for further ones, such as access_type or prompt");
        }
      }
      scopes = List.copyOf(scopes);
      if (id.isBlank() || label.isBlank()) {
        throw new IllegalArgumentException("client_id and label must not be empty");
      }
      if (!scopes.contains("openid")
          || !scopes.stream().allMatch(scope -> scope.matches("[!-~]+"))) {
        throw new IllegalArgumentException(
            "scopes must be single words, and one must be \"openid\"");
      }
      if (redirectUrl.filter(url -> !url.toString().matches("[^?#]+/")).isPresent()) {
        throw new IllegalArgumentException(
            "redirect_url must be the console's address, with a slash at its end");
      }
    }
  }

  public OidcConfig {
    audiences = List.copyOf(audiences);
    if (!issuer.matches("[^?#\\s]+") || issuer.contains("/.well-known/")) {
      throw new IllegalArgumentException(
          "issuer must be what tokens have in iss, without /.well-known/... and without a query");
    }
    if (source.jwksUrl().isEmpty() || client.isPresent()) {
      source.link().checked("issuer", issuer);
    }
    if (audiences.isEmpty() || audiences.contains("")) {
      throw new IllegalArgumentException(
          "set audiences to what tokens for Martlet have in aud, or set client_id");
    }
    SharedIssuer.of(issuer).ifPresent(shared -> checkOwners(shared, issuer, rules));
  }

  private static void checkOwners(SharedIssuer shared, String issuer, MappingRules rules) {
    for (int i = 0; i < rules.rules().size(); i++) {
      if (!shared.namesOwner(rules.rules().get(i))) {
        throw new IllegalArgumentException(
            "rule[%d] would let in strangers, since anybody gets tokens from %s: add a claim that names the owner, such as %s. See docs/run/openid-connect.md#shared-issuers"
                .formatted(i + 1, issuer, shared.example()));
      }
    }
  }

  public List<Doubt> doubts() {
    return Doubt.about(this);
  }

  public static OidcConfig read(ConfigTable table) {
    // All keys are asked for before any is refused, so that none is reported as unknown.
    String issuer = table.requiredText("issuer");
    Optional<String> id = table.optionalText("client_id");
    Optional<Secret> secret = table.optionalSecret("client_secret");
    List<String> scopes = table.texts("scopes", List.of("openid", "profile", "email"));
    Optional<String> label = table.optionalText("label");
    Optional<String> redirect = table.optionalText("redirect_url");
    List<String> audiences = table.texts("audiences", id.stream().toList());
    List<String> policyClaims = table.texts("policy_claims", POLICY_CLAIMS);
    String subjectClaim = table.text("subject_claim", "sub");
    List<String> expected = table.texts("expected_claims", List.of());
    boolean asksUserInfo = table.bool("userinfo", true);
    Map<String, String> parameters = table.textsByName("authorization_parameters");
    Optional<String> jwks = table.optionalText("jwks_url");
    Optional<Path> bearer = table.optionalPath("bearer_token_file");
    MappingRules rules = MappingRules.read(table);
    ProviderLink link = ProviderLink.read(table);
    String name = Provider.readName(table);
    Stream.of(
            "client_secret",
            "client_secret_file",
            "scopes",
            "label",
            "redirect_url",
            "authorization_parameters")
        .filter(key -> id.isEmpty() && table.has(key))
        .forEach(key -> table.problem(key, "is for the console, which also needs client_id"));
    Optional<URI> redirectUrl = redirect.map(url -> link.checked("redirect_url", url));
    OidcConfig config =
        new OidcConfig(
            name,
            issuer,
            audiences,
            new ClaimUse(subjectClaim, policyClaims, expected, asksUserInfo),
            new Source(link, jwks.map(url -> link.checked("jwks_url", url)), bearer),
            id.map(
                known ->
                    new Client(known, secret, scopes, label.orElse(name), redirectUrl, parameters)),
            rules);
    config.doubts().forEach(doubt -> table.warn(doubt.key(), doubt.text()));
    return config;
  }
}
