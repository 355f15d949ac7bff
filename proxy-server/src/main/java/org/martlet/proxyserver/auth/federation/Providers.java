package org.martlet.proxyserver.auth.federation;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.identity.ExternalUser;
import org.martlet.identity.MappingRule;
import org.martlet.identity.MappingRules;
import org.martlet.identity.MissingFacts;
import org.martlet.identity.Subject;
import org.martlet.identity.Verification;
import org.martlet.identity.ldap.LdapConfig;
import org.martlet.identity.ldap.LdapDirectory;
import org.martlet.identity.oidc.OidcConfig;
import org.martlet.identity.oidc.OidcProvider;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.rights.Attached;

/// The providers of one configuration. A token or a password goes only to the one that it is for.
///
/// - Errors: [org.martlet.identity.ProviderUnavailable].
/// - Threads: any; blocks.
public record Providers(
    IdentityConfig config,
    List<OidcProvider> issuers,
    List<LdapDirectory> directories,
    Map<String, MappingRules> rules) {
  /// @param known issuers that keep their cached keys if their tables are unchanged
  static Providers of(IdentityConfig config, List<OidcProvider> known, InstantSource clock) {
    Function<OidcConfig, OidcProvider> issuer =
        wanted ->
            known.stream()
                .filter(old -> old.config().equals(wanted))
                .findFirst()
                .orElseGet(() -> new OidcProvider(wanted, clock));
    // A lambda would load the class in any case, and bring the sealed LDAP library into
    // martlet.aot. The JVM cannot start with such a file once the installation has moved.
    List<LdapDirectory> directories = new ArrayList<>();
    for (LdapConfig table : config.ldap()) {
      directories.add(new LdapDirectory(table, clock));
    }
    return new Providers(
        config,
        config.oidc().stream().map(issuer).toList(),
        List.copyOf(directories),
        config.rules());
  }

  /// Several tables can have one issuer, with different audiences.
  ///
  /// @param accessToken for UserInfo
  public Verification verifyToken(String jwt, Optional<String> accessToken) {
    Verification result = new Verification.Invalid("it is no JWT of a configured issuer");
    for (OidcProvider issuer : issuers) {
      if (result instanceof Verification.Invalid && issuer.mayHaveIssued(jwt)) {
        result =
            accessToken.isPresent() ? issuer.verify(jwt, accessToken.get()) : issuer.verify(jwt);
      }
    }
    return result;
  }

  /// @param password empty to see who the user would be
  public Verification verify(String name, Optional<String> password) {
    return directories.stream()
        .filter(directory -> directory.config().isNamedIn(name))
        .findFirst()
        .or(() -> directories.stream().findFirst())
        .map(
            directory ->
                password.isPresent()
                    ? directory.logIn(name, password.get())
                    : directory.lookUp(name))
        .orElseGet(() -> new Verification.Invalid("no LDAP directory is configured"));
  }

  /// Empty unless the provider vouches for the subject, and a rule lets it in.
  ///
  /// @throws ApiException 403 if the provider has said too little to decide that
  public Optional<ExternalUser> map(Verification verification, String role) {
    if (verification instanceof Verification.Incomplete incomplete) {
      throw incomplete(incomplete.reason());
    }
    if (!(verification instanceof Verification.Valid valid)) {
      return Optional.empty();
    }
    MappingRules own = rulesFor(valid.subject());
    Optional<String> undecided = own.undecided(valid.subject(), role);
    if (undecided.isPresent()) {
      throw incomplete(undecided.get());
    }
    return own.map(valid.subject(), role);
  }

  /// Whether rules of a provider say what a role gives.
  public boolean hasRole(String provider, String role) {
    return rules.containsKey(provider) && rules.get(provider).hasRole(role);
  }

  public MappingRules rulesFor(Subject subject) {
    return rules.getOrDefault(subject.provider(), new MappingRules(List.of()));
  }

  /// Refuses a log-in if the user's own policies need a claim that is withheld. Each request would
  /// be judged against the user, without a word about the cause.
  public static void checkComplete(ExternalUser user, Supplier<Attached> attached) {
    if (!user.facts().containsKey(MissingFacts.WITHHELD)) {
      return;
    }
    for (Map.Entry<String, IdentityPolicy> policy : attached.get().policies().entrySet()) {
      for (String key : policy.getValue().claims()) {
        if (MissingFacts.isWithheld(user.facts(), key)) {
          throw incomplete(
              "the policy %s needs %s, but the provider has withheld that claim, as when a user has too many groups or UserInfo fails"
                  .formatted(policy.getKey(), key));
        }
      }
    }
  }

  private static ApiException incomplete(String reason) {
    return new ApiException(403, "Your rights cannot be decided: " + reason + ".");
  }

  /// Whether sessions can have a value for a key of policies, such as `jwt:sub`.
  public boolean carry(String key) {
    return (!directories.isEmpty() && key.matches("ldap:(user|username|groups)"))
        || config.oidc().stream()
            .flatMap(issuer -> issuer.claims().ofPolicies().stream())
            .anyMatch(claim -> key.equalsIgnoreCase("jwt:" + claim));
  }

  /// The provider in a name such as `ann@corp`.
  Optional<String> providerOf(String name) {
    return rules.keySet().stream().filter(provider -> name.endsWith("@" + provider)).findFirst();
  }

  Stream<MappingRule> allRules() {
    return rules.values().stream().flatMap(own -> own.rules().stream());
  }
}
