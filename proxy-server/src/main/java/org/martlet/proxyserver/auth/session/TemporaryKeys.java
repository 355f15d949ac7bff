package org.martlet.proxyserver.auth.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;

import com.google.common.collect.Comparators;
import com.google.common.hash.Hashing;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.identity.ExternalUser;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.Secrets;
import org.martlet.proxyserver.auth.session.SessionTokens.Derived;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;

/// Issues the temporary keys of STS, and knows them. Such a key has the rights that its origin has
/// now, cut by the session's policies and by what the policies of its roles say now.
///
/// - Errors: an [ApiException] with a text for the user, and those of [Authenticator].
/// - Threads: any; blocks.
public final class TemporaryKeys implements Authenticator {
  private static final int MAX_POLICIES = 4;

  private final SessionTokens tokens;
  private final Revocations revocations;
  private final Authenticator lasting;
  private final ExternalKeys external;
  private final RolePolicies roles;
  private final AccessKeys.Environment around;

  /// Knows the keys of external users.
  @FunctionalInterface
  public interface ExternalKeys {
    /// Empty if the session has ended.
    Optional<Result> key(SessionTokens.Opened opened);
  }

  /// Finds the identity policy that a role names in an account.
  @FunctionalInterface
  public interface RolePolicies {
    Optional<IdentityPolicy> of(String account, String role);
  }

  /// @param policy limits the key; valid JSON for [IdentityPolicy]
  /// @param role names a policy that limits it, too
  public record Wanted(Duration life, Optional<String> policy, Optional<String> role) {
    public Wanted(Duration life, Optional<String> policy) {
      this(life, policy, Optional.empty());
    }
  }

  /// A new key.
  public record Issued(String id, String secret, String token, Instant expires) {
    /// Leaves out the secrets.
    @Override
    public String toString() {
      return id;
    }
  }

  /// @param lasting knows all other keys
  public TemporaryKeys(
      SessionTokens tokens,
      Revocations revocations,
      Authenticator lasting,
      ExternalKeys external,
      RolePolicies roles,
      AccessKeys.Environment around) {
    this.tokens = tokens;
    this.revocations = revocations;
    this.lasting = lasting;
    this.external = external;
    this.roles = roles;
    this.around = around;
  }

  /// Whether a role names a policy of an account.
  public boolean hasRole(String account, String role) {
    return roles.of(account, role).isPresent();
  }

  public Issued forUser(ExternalUser user, Wanted wanted) {
    return issue(secret -> new Session.OfProvider(user), Optional.empty(), wanted);
  }

  /// @param proof of a key that has signed the request. A temporary one passes on its policies and
  ///     its end
  public Issued forSigner(Proof proof, Result.KeyPair signer, Wanted wanted) {
    if (proof instanceof Proof.KeyId key) {
      return issue(secret -> origin(key.id(), signer, secret), Optional.empty(), wanted);
    }
    SessionTokens.Opened opened = open(proof).orElseThrow(TemporaryKeys::ended);
    Session parent = opened.session();
    if (parent.origin() instanceof Session.OfKey key) {
      Result.KeyPair root = derive(key, opened).orElseThrow(TemporaryKeys::ended).root();
      return issue(secret -> origin(key.keyId(), root, secret), Optional.of(parent), wanted);
    }
    return issue(secret -> parent.origin(), Optional.of(parent), wanted);
  }

  private static ApiException ended() {
    return new ApiException(403, "The key has just been revoked.");
  }

  private Issued issue(
      Function<String, Session.Origin> bySecret, Optional<Session> parent, Wanted wanted) {
    List<String> policies = new ArrayList<>(parent.map(Session::policies).orElse(List.of()));
    wanted.policy().ifPresent(policies::add);
    wanted
        .role()
        .map(Session.ROLE::concat)
        .filter(not(policies::contains))
        .ifPresent(policies::add);
    if (policies.size() > MAX_POLICIES) {
      throw ApiException.badRequest(
          "A chain of temporary keys can have " + MAX_POLICIES + " policies and roles.");
    }
    Instant now = around.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    Instant expires =
        Comparators.min(now.plus(wanted.life()), parent.map(Session::expires).orElse(Instant.MAX));
    // Some programs know temporary keys by Amazon's prefix.
    String id = "ASIA" + Secrets.next(around.random()).substring(0, 16).toUpperCase(Locale.ROOT);
    String secret = Secrets.next(around.random());
    Session.Origin origin = bySecret.apply(secret);
    String generation =
        parent.map(Session::generation).orElseGet(() -> revocations.begin(origin.subject()));
    Session session =
        new Session(
            origin, generation, parent.map(Session::issued).orElse(now), expires, policies, secret);
    return new Issued(id, secret, tokens.seal(session, id), expires);
  }

  private static Session.OfKey origin(String keyId, Result.KeyPair key, String salt) {
    byte[] hash = Hashing.sha256().hashString(salt + key.secret(), UTF_8).asBytes();
    return new Session.OfKey(key.principal().id(), keyId, HexFormat.of().formatHex(hash, 0, 12));
  }

  @Override
  public Result authenticate(Proof proof) {
    return proof instanceof Proof.TemporaryKey
        ? open(proof).map(opened -> inRoles(opened.session(), judge(opened))).orElse(Result.REFUSED)
        : Result.NOT_MINE;
  }

  private Optional<SessionTokens.Opened> open(Proof proof) {
    return proof instanceof Proof.TemporaryKey key && !key.id().equals(SessionTokens.NO_KEY)
        ? tokens.open(key.token(), key.id())
        : Optional.empty();
  }

  /// A key ends with the policy of its role.
  private Result inRoles(Session session, Result result) {
    if (!(result instanceof Result.KeyPair key) || session.roles().isEmpty()) {
      return result;
    }
    Principal who = key.principal();
    for (String role : session.roles()) {
      Optional<IdentityPolicy> policy = roles.of(who.tenant(), role);
      if (policy.isEmpty()) {
        return Result.REFUSED;
      }
      who = who.limitedTo(new Limit.Policy(policy.get()));
    }
    return new Result.KeyPair(who, key.account(), key.secret());
  }

  private Result judge(SessionTokens.Opened opened) {
    Session session = opened.session();
    if (!around.clock().instant().isBefore(session.expires())) {
      return Result.EXPIRED;
    }
    if (!(session.origin() instanceof Session.OfKey origin)) {
      return external.key(opened).orElse(Result.REFUSED);
    }
    return revocations.isRevoked(session)
        ? Result.REFUSED
        : derive(origin, opened).<Result>map(Derived::key).orElse(Result.REFUSED);
  }

  /// Empty if the lasting key has ended, or has another secret or user by now.
  private Optional<Derived> derive(Session.OfKey origin, SessionTokens.Opened opened) {
    if (!(lasting.authenticate(new Proof.KeyId(origin.keyId(), true))
        instanceof Result.KeyPair root)) {
      return Optional.empty();
    }
    Optional<Derived> derived = opened.derived().get().filter(last -> last.isFrom(root));
    String secret = opened.session().secret();
    if (derived.isEmpty() && origin(origin.keyId(), root, secret).equals(origin)) {
      Result.KeyPair key =
          new Result.KeyPair(opened.limit(root.principal()), root.account(), secret);
      derived = Optional.of(new Derived(root, key));
      opened.derived().set(derived);
    }
    return derived;
  }
}
