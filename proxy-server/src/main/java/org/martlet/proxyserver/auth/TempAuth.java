package org.martlet.proxyserver.auth;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.martlet.common.model.ClusterSecret;
import org.martlet.proxyserver.front.Filter;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// Martlet's own provider of identities, after Swift's tempauth: issues tokens at its log-in URL,
/// and knows them, the keys of configured users, and the accounts that sign TempURLs.
///
/// - Threads: any.
public final class TempAuth implements Authenticator {
  private final TempAuthPrincipals principals;
  private final Tokens tokens;
  private final InstantSource clock;

  private final UserDirectory users;
  private final TokenEndpoint endpoint;
  private final List<String> accountPrefixes;
  private final LongAdder wrongTokens = new LongAdder();

  /// @param stored users besides those of the configuration
  public TempAuth(
      TempAuthConfig config, ClusterUsers stored, ClusterSecret secret, InstantSource clock) {
    this.principals = new TempAuthPrincipals(config);
    this.clock = clock;

    this.accountPrefixes = principals.prefixes();
    this.users = new UserDirectory(config.users(), stored, accountPrefixes);
    this.tokens = new Tokens(accountPrefixes.getFirst() + "tk", secret, users::identity);
    this.endpoint = new TokenEndpoint(config, users, tokens, clock);
  }

  /// Answers requests to the log-in URL.
  public Filter endpoint(DirectoryLogIn directories, PasswordGuesses guesses) {
    return (request, next) ->
        endpoint.isFor(request)
            ? Authentication.reached(() -> endpoint.handle(request, directories, guesses))
            : next.handle(request);
  }

  @Override
  public Result authenticate(Proof proof) {
    return switch (proof) {
      case Proof.Token token -> identify(token);
      case Proof.KeyId key ->
          userKey(key.id())
              .<Result>map(
                  user ->
                      new Result.KeyPair(principal(user.identity()), user.account(), user.key()))
              .orElse(Result.NOT_MINE);
      case Proof.TemporaryKey key -> Result.NOT_MINE;
      case Proof.TempUrlKey key ->
          principals
              .account(key.scope().account())
              .<Result>map(account -> new Result.Known(account.limitedTo(key.scope())))
              .orElse(Result.NOT_MINE);
    };
  }

  private Result identify(Proof.Token proof) {
    if (!tokens.isOurs(proof.token())) {
      return Result.NOT_MINE;
    }
    Optional<Identity> identity = identity(proof.token());
    if (identity.isEmpty()) {
      wrongTokens.increment();
      return Result.REFUSED;
    }
    return new Result.Known(withService(identity.get(), proof.service()));
  }

  Principal principal(Identity identity) {
    return principals.principal(identity);
  }

  /// Whether an account's name has one of the configured prefixes.
  boolean serves(String account) {
    return principals.prefixOf(account).isPresent();
  }

  /// The name in storage URLs of the account that logins name: `AUTH_test` for `test`.
  String storageAccount(String account) {
    return accountPrefixes.getFirst() + account;
  }

  List<String> accountPrefixes() {
    return accountPrefixes;
  }

  /// Issues the token that the user would get by logging in.
  String token(KnownUser user, Duration life) {
    return tokens.issue(user, clock.instant().plus(life));
  }

  /// The user to whom a token was issued, if it is valid.
  public Optional<Identity> identity(String token) {
    return tokens.identify(token, clock.instant());
  }

  Identity identity(String login, List<String> groups) {
    return users.identity(login, groups);
  }

  /// Requests with a forged or expired token of this cluster, since the start.
  public long wrongTokens() {
    return wrongTokens.sum();
  }

  /// Log-ins with a wrong user or key, since the start.
  public long wrongKeys() {
    return endpoint.refused();
  }

  /// Adds the groups of a service that acts for the user.
  private Principal withService(Identity identity, Optional<String> serviceToken) {
    return serviceToken
        .flatMap(this::identity)
        .map(
            service -> {
              Set<String> groups = new HashSet<>(identity.groups());
              groups.addAll(service.groups());
              return principal(new Identity(identity.user(), groups))
                  .madeOf(principal(identity), principal(service));
            })
        .orElseGet(() -> principal(identity));
  }

  /// The configured user with that login, `account:user`.
  public Optional<UserKey> userKey(String login) {
    return users
        .configured(login)
        .flatMap(user -> users.find(login))
        .map(user -> new UserKey(login, user.mark(), user.identity(), user.account()));
  }

  /// The user with that login, configured or stored.
  Optional<KnownUser> user(String login) {
    return users.find(login);
  }

  Optional<String> onlyAccount() {
    return users.onlyAccount();
  }

  String qualified(String name) {
    return users.qualified(name);
  }

  Map<String, List<String>> configuredGroups() {
    return users.configuredGroups();
  }

  boolean mayMeanAnybody(String name) {
    return users.mayMeanAnybody(name);
  }

  /// The user with that login and key. Failures are not counted.
  Optional<KnownUser> logIn(String login, String key) {
    return users.logIn(List.of(login), key.isEmpty() ? List.of() : List.of(key));
  }

  /// Whether the caller owns the account of a user.
  ///
  /// @param login `account:user`, or the account alone
  boolean owns(Principal who, String login) {
    return who.isResellerAdmin() || who.owned().contains(storageAccount(OwnUsers.tenantOf(login)));
  }

  /// Whether the caller may get a key that signs requests as a user. Nobody may gain a group in
  /// that way.
  boolean mayActAs(Principal who, KnownUser user) {
    Set<String> more = new HashSet<>(user.identity().groups());
    more.removeAll(who.groups());
    more.remove(user.login());
    return who.isResellerAdmin()
        || who.id().equals(user.login())
        || (owns(who, user.login()) && more.isEmpty());
  }

  /// Whether a group decides who owns an account, or who is an operator.
  boolean isOfOwnership(String group) {
    return isReserved(group) || principals.isRequired(group);
  }

  /// Whether a user of that account would be in a group that owns something else: the account's
  /// name is a group of all its users.
  boolean isReserved(String account) {
    return account.startsWith(".")
        || accountPrefixes.stream()
            .anyMatch(prefix -> !prefix.isEmpty() && account.startsWith(prefix));
  }

  boolean outranksUserOfOwner(String login) {
    return users.outranksUserOfOwner(login);
  }
}
