package org.martlet.proxyserver.auth.session;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.martlet.identity.ExternalUser;

/// What a sealed token holds.
///
/// @param generation that of the subject when it began; see [Revocations]
/// @param policies each limits it: JSON, or [#ROLE] and the name of an identity policy
/// @param secret of a temporary key; empty in a token of Swift's API
public record Session(
    Origin origin,
    String generation,
    Instant issued,
    Instant expires,
    List<String> policies,
    String secret) {
  static final String ROLE = "role/";

  public Session {
    policies = List.copyOf(policies);
  }

  /// Where the rights come from.
  public sealed interface Origin {
    /// The name by which sessions are revoked.
    String subject();
  }

  /// A lasting key has signed for the session, which ends with that key.
  ///
  /// @param fingerprint of the key's secret, salted with the session's
  public record OfKey(String subject, String keyId, String fingerprint) implements Origin {}

  /// A provider has vouched for the user.
  public record OfProvider(ExternalUser user) implements Origin {
    @Override
    public String subject() {
      return user.name();
    }
  }

  List<String> roles() {
    return policies.stream()
        .filter(entry -> entry.startsWith(ROLE))
        .map(entry -> entry.substring(ROLE.length()))
        .toList();
  }

  /// Those of an external user.
  Map<String, List<String>> facts() {
    return origin instanceof OfProvider external ? external.user().facts() : Map.of();
  }

  Session withFacts(Map<String, List<String>> facts) {
    if (!(origin instanceof OfProvider external)) {
      return this;
    }
    ExternalUser user = external.user();
    ExternalUser other =
        new ExternalUser(
            user.provider(), user.subject(), user.account(), user.groups(), user.policies(), facts);
    return new Session(new OfProvider(other), generation, issued, expires, policies, secret);
  }

  /// Leaves out the secret.
  @Override
  public String toString() {
    return "a session of " + origin.subject();
  }
}
