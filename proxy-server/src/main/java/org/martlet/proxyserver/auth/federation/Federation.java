package org.martlet.proxyserver.auth.federation;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.martlet.identity.ExternalUser;
import org.martlet.identity.oidc.OidcProvider;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.DirectoryLogIn;
import org.martlet.proxyserver.auth.IssuedToken;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.session.Revocations;
import org.martlet.proxyserver.auth.session.Session;
import org.martlet.proxyserver.auth.session.SessionTokens;
import org.martlet.proxyserver.auth.session.TemporaryKeys;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.Principal;

/// Lets external users in: issues their tokens for Swift's API and the console, and knows them.
///
/// - Errors: an [ApiException] with a text for the user, and those of [Authenticator].
/// - Threads: any; blocks.
public final class Federation implements Authenticator, DirectoryLogIn, TemporaryKeys.ExternalKeys {
  private static final int MAX_SUBJECT = 255;

  private final ReloadableAuth users;
  private final SessionTokens tokens;
  private final Revocations revocations;
  private final InstantSource clock;

  /// An entry lasts for the seconds in which its token stays open.
  private final Cache<SessionTokens.Opened, Holder> holders =
      CacheBuilder.newBuilder().weakKeys().build();

  private volatile Providers providers;

  /// The user of a valid token.
  public record Holder(ExternalUser user, KnownUser known, Principal principal, Instant expires) {}

  public Federation(
      IdentityConfig config,
      ReloadableAuth users,
      SessionTokens tokens,
      Revocations revocations,
      InstantSource clock) {
    this.users = users;
    this.tokens = tokens;
    this.revocations = revocations;
    this.clock = clock;
    this.providers = Providers.of(config, List.of(), clock);
  }

  /// Sessions keep what earlier rules gave them, but end with their provider.
  public synchronized void change(IdentityConfig config) {
    providers = Providers.of(config, providers.issuers(), clock);
  }

  public Providers providers() {
    return providers;
  }

  public List<OidcProvider> issuers() {
    return providers.issuers();
  }

  /// A directory's user. The caller slows down guessing.
  public Optional<ExternalUser> logIn(String name, String password) {
    Providers now = providers;
    return now.map(now.verify(name, Optional.of(password)), "");
  }

  @Override
  public boolean hasDirectory() {
    return !providers.directories().isEmpty();
  }

  @Override
  public Optional<IssuedToken> tokenFor(String name, String password) {
    Duration life = providers.config().tokenLife();
    return logIn(name, password).map(user -> new IssuedToken(token(user, life), life, known(user)));
  }

  public String token(ExternalUser user, Duration life) {
    admit(user);
    Instant now = clock.instant();
    return tokens.seal(
        new Session(
            new Session.OfProvider(user),
            revocations.begin(user.name()),
            now,
            now.plus(life),
            List.of(),
            ""),
        SessionTokens.NO_KEY);
  }

  /// Refuses a user whose names would stand for somebody else.
  public Principal admit(ExternalUser user) {
    String subject = user.subject();
    if (subject.isEmpty()
        || subject.length() > MAX_SUBJECT
        || subject.chars().anyMatch(Character::isISOControl)) {
      throw new ApiException(
          403, "The subject must be one line of 1 to " + MAX_SUBJECT + " characters.");
    }
    if (users.isReserved(user.account())) {
      throw new ApiException(
          403,
          "The account "
              + user.account()
              + " in a rule of "
              + user.provider()
              + " is reserved: write it without a prefix, as in logins.");
    }
    if (users.user(user.login()).isPresent()) {
      throw new ApiException(
          403, "A local user has the name " + user.login() + ": an operator must remove that one.");
    }
    return principal(user, known(user));
  }

  /// Empty if the token is forged, expired or revoked.
  public Optional<Holder> holder(String token) {
    return tokens.open(token, SessionTokens.NO_KEY).flatMap(this::holder);
  }

  Optional<Holder> holder(SessionTokens.Opened opened) {
    Session session = opened.session();
    if (session.origin() instanceof Session.OfProvider origin
        && isConfigured(origin.user())
        && clock.instant().isBefore(session.expires())
        && !revocations.isRevoked(session)) {
      Holder cached = holders.getIfPresent(opened);
      return Optional.of(cached != null ? cached : newHolder(opened, origin.user()));
    }
    return Optional.empty();
  }

  private Holder newHolder(SessionTokens.Opened opened, ExternalUser user) {
    KnownUser known = known(user);
    Holder holder =
        new Holder(user, known, opened.limit(principal(user, known)), opened.session().expires());
    holders.put(opened, holder);
    return holder;
  }

  @Override
  public Result authenticate(Proof proof) {
    return proof instanceof Proof.Token token && SessionTokens.isOurs(token.token())
        ? holder(token.token())
            .<Result>map(holder -> new Result.Known(holder.principal()))
            .orElse(Result.REFUSED)
        : Result.NOT_MINE;
  }

  private boolean isConfigured(ExternalUser user) {
    return providers.rules().containsKey(user.provider());
  }

  @Override
  public Optional<Result> key(SessionTokens.Opened opened) {
    return holder(opened)
        .map(
            holder ->
                new Result.KeyPair(
                    holder.principal(), holder.known().account(), opened.session().secret()));
  }

  private Principal principal(ExternalUser user, KnownUser known) {
    Principal like = users.principal(known.identity());
    return new Principal(
            user.provider(),
            like.id(),
            like.tenant(),
            like.name(),
            like.groups(),
            like.accounts(),
            like.owned(),
            like.role(),
            like.limit())
        .with(user.policies(), user.facts());
  }

  private KnownUser known(ExternalUser user) {
    String login = user.login();
    return new KnownUser(
        login,
        users.identity(login, user.groups()),
        users.storageAccount(user.account()),
        "",
        false);
  }

  /// A login as principals have it: the names of a directory's users are in lower case.
  public String spelling(String login) {
    int name = login.indexOf(':') + 1;
    String lower = login.substring(0, name) + login.substring(name).toLowerCase(Locale.ROOT);
    return providers.directories().stream().anyMatch(one -> lower.endsWith("@" + one.name()))
            && users.user(login).isEmpty()
        ? lower
        : login;
  }

  /// Whether a name in an ACL may mean an external user.
  public boolean mayMeanAnybody(String name) {
    Providers now = providers;
    return now.allRules()
        .anyMatch(
            rule ->
                (name.startsWith(rule.account() + ":") && now.providerOf(name).isPresent())
                    || users.identity(rule.account(), rule.groups()).groups().contains(name));
  }

  /// Whether a login ends with the name of a provider, in whatever case.
  public boolean isExternal(String login) {
    String lower = login.toLowerCase(Locale.ROOT);
    return providers.rules().keySet().stream()
        .anyMatch(name -> lower.endsWith("@" + name.toLowerCase(Locale.ROOT)));
  }
}
