package org.martlet.proxyserver.auth.federation;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.martlet.identity.ExternalUser;
import org.martlet.identity.Provider;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.identity.Verification;
import org.martlet.identity.oidc.OidcConfig;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.GroupNames;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Attached;

/// Tries the providers, and shows what a user or a token would become, as fields of JSON.
///
/// @param tokens knows all tokens of Swift's API
/// @param others the providers that the federation does not have
public record IdentityCheck(
    Federation federation,
    ReloadableAuth users,
    Authenticator tokens,
    List<? extends Provider> others,
    Function<Principal, Attached> policies,
    Executor threads) {
  static final String REFUSED = "refused";

  /// Of a provider.
  public record State(String name, boolean works, String detail) {}

  /// All at once, so that slow providers do not add up.
  List<State> providers() {
    Providers now = federation.providers();
    List<CompletableFuture<State>> states =
        Streams.<Provider>concat(
                now.issuers().stream(), now.directories().stream(), others.stream())
            .map(provider -> CompletableFuture.supplyAsync(() -> state(provider), threads))
            .toList();
    return states.stream().map(CompletableFuture::join).toList();
  }

  private static State state(Provider provider) {
    try {
      return new State(provider.name(), true, provider.check());
    } catch (ProviderUnavailable e) {
      return new State(provider.name(), false, e.problem());
    }
  }

  List<String> warnings() {
    Providers now = federation.providers();
    List<String> warnings =
        new ArrayList<>(
            GroupNames.doubts(
                now.allRules().flatMap(rule -> rule.groups().stream()).distinct().toList()));
    now.rules()
        .forEach(
            (name, rules) -> {
              if (rules.rules().isEmpty()) {
                warnings.add(name + " has no rule, so it lets nobody in");
              }
            });
    for (OidcConfig issuer : now.config().oidc()) {
      issuer
          .doubts()
          .forEach(doubt -> warnings.add(issuer.name() + ": " + doubt.key() + " " + doubt.text()));
    }
    return warnings;
  }

  Map<String, Object> user(String name, Optional<String> password, String role) {
    if (!name.contains(":")) {
      return mapped(federation.providers().verify(name, password), role);
    }
    return (password.isPresent() ? users.logIn(name, password.get()) : users.user(name))
        .map(user -> shown(users.principal(user.identity())))
        .orElseGet(
            () ->
                refused("no local user has this name" + (password.isPresent() ? " and key" : "")));
  }

  Map<String, Object> token(String token, String role) {
    Providers now = federation.providers();
    if (now.issuers().stream().anyMatch(issuer -> issuer.mayHaveIssued(token))) {
      return mapped(now.verifyToken(token, Optional.empty()), role);
    }
    return tokens.authenticate(
                new Authenticator.Proof.Token(token, Optional.empty(), Optional::empty))
            instanceof Authenticator.Result.Known known
        ? shown(known.principal())
        : refused("it is neither a JWT of a configured issuer nor a valid token of the Swift API");
  }

  private Map<String, Object> mapped(Verification verification, String role) {
    return switch (verification) {
      case Verification.Expired expired -> refused("the token has expired");
      case Verification.Invalid invalid -> refused(invalid.reason());
      case Verification.Incomplete incomplete -> refused(incomplete.reason());
      case Verification.Valid valid -> {
        Map<String, Object> fields = admitted(valid, role);
        fields.put("claims", new TreeMap<>(valid.subject().claims()));
        Optional.ofNullable(valid.subject().details().get("withheld"))
            .ifPresent(claims -> fields.put("withheld", claims));
        yield fields;
      }
    };
  }

  private Map<String, Object> admitted(Verification.Valid valid, String role) {
    try {
      Optional<ExternalUser> user = federation.providers().map(valid, role);
      if (user.isEmpty()) {
        return refused("no rule of " + valid.subject().provider() + " matches these claims");
      }
      Principal who = federation.admit(user.get());
      Providers.checkComplete(user.get(), () -> policies.apply(who));
      Map<String, Object> fields = shown(who);
      fields.put("policies", user.get().policies());
      return fields;
    } catch (ApiException refusal) {
      return refused(String.valueOf(refusal.text()));
    }
  }

  private static Map<String, Object> shown(Principal who) {
    return new LinkedHashMap<>(
        ImmutableMap.of(
            "user", who.id(),
            "provider", who.provider(),
            "groups", new TreeSet<>(who.groups()),
            "owns", new TreeSet<>(who.owned()),
            "operator", who.isResellerAdmin()));
  }

  static Map<String, Object> refused(String reason) {
    return new LinkedHashMap<>(Map.of(REFUSED, reason));
  }
}
