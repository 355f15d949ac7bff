package org.martlet.identity.oidc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.identity.MappingRule;

/// A setting that can let in more users than its author means.
///
/// @param text continues after the key
public record Doubt(String key, String text) {
  /// At many providers, users can change these themselves.
  private static final Set<String> EDITABLE =
      Set.of("email", "preferred_username", "name", "nickname", "given_name", "family_name");

  static List<Doubt> about(OidcConfig config) {
    List<Doubt> doubts = new ArrayList<>();
    if (EDITABLE.contains(config.claims().subject())) {
      doubts.add(
          new Doubt(
              "subject_claim",
              "is a name that can pass to another user, with its ACLs and policies: make sure that users cannot change it, or use an id"));
    }
    int number = 0;
    for (MappingRule rule : config.rules().rules()) {
      String key = "rule[" + ++number + "]";
      about(rule.claims()).ifPresent(text -> doubts.add(new Doubt(key, text)));
    }
    return doubts;
  }

  private static Optional<String> about(Map<String, String> claims) {
    String email = claims.getOrDefault("email", "");
    if (email.length() > 1
        && (email.endsWith("*") || (email.startsWith("*") && !email.matches("\\*(\\.|.*@).+")))) {
      return Optional.of("matches the addresses of other domains, too: write \"*@example.com\"");
    }
    Set<String> narrowing = new TreeSet<>(claims.keySet());
    narrowing.removeIf(name -> "*".equals(claims.get(name)));
    boolean isProved = narrowing.removeAll(Claims.EMAIL_PROOFS) && narrowing.contains("email");
    if (narrowing.isEmpty()) {
      return Optional.of(
          "lets in everybody who gets a token from the issuer, guests too: match a claim that only your users have, or match iss if you really want to admit everybody");
    }
    narrowing.removeAll(Set.of("iss", "aud", "azp", "tid"));
    if (isProved || narrowing.isEmpty() || !EDITABLE.containsAll(narrowing)) {
      return Optional.empty();
    }
    return Optional.of(
        "relies on "
            + String.join(" and ", narrowing)
            + " alone, which users can choose at many providers: "
            + (narrowing.contains("email") ? "add email_verified = \"true\", or " : "")
            + "match a group, a role or an id");
  }
}
