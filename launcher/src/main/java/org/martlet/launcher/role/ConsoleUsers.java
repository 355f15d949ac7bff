package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import org.martlet.console.Users;
import org.martlet.proxyserver.ProxyServer;
import org.martlet.proxyserver.auth.Identity;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.LinkAuthors;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.session.Revocations;
import org.martlet.proxyserver.auth.session.SessionTokens;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.seal.SealingKeys;

/// The proxy's users, for the console.
///
/// @param keys finds an access key by its id
/// @param createsBuckets tells whether a user may create buckets in an account
record ConsoleUsers(
    ReloadableAuth auth,
    FederatedUsers external,
    PasswordGuesses guesses,
    Function<String, Optional<AccessKeys.Signing>> keys,
    Revocations revocations,
    LinkAuthors authors,
    BiPredicate<Principal, String> createsBuckets)
    implements Users {
  static ConsoleUsers of(ProxyServer proxy, SealingKeys keys) {
    return new ConsoleUsers(
        proxy.users(),
        new FederatedUsers(proxy.federation(), proxy::policiesOf, keys, new SecureRandom()),
        proxy.guesses(),
        proxy.accessKeys()::find,
        proxy.revocations(),
        proxy.linkAuthors(),
        proxy::mayCreateBuckets);
  }

  @Override
  public Optional<User> find(String login) {
    return reached(() -> auth.enabledUser(login)).map(ConsoleUsers::local);
  }

  @Override
  public Optional<User> logIn(Optional<InetAddress> from, String name, String key) {
    if (name.contains(":")) {
      return byPassword(from, name, key);
    }
    Optional<AccessKeys.Signing> pair = pair(name, key);
    if (pair.isPresent()) {
      return Optional.of(byAccessKey(from, pair.get()));
    }
    return byPassword(
        from, external.hasDirectory() ? name : reached(() -> auth.qualified(name)), key);
  }

  /// The enabled access key with that id and secret.
  private Optional<AccessKeys.Signing> pair(String id, String secret) {
    return reached(() -> keys.apply(id))
        .filter(
            found -> MessageDigest.isEqual(secret.getBytes(UTF_8), found.secret().getBytes(UTF_8)))
        .filter(AccessKeys.Signing::isEnabled);
  }

  /// A session can do more than any access key: it makes keys, and manages users. So the id only
  /// stands for the name of its user, and the secret must be that user's password, as it is for
  /// the first key of a server.
  private User byAccessKey(Optional<InetAddress> from, AccessKeys.Signing pair) {
    String login = pair.user().login();
    return Optional.of(pair)
        .filter(found -> !found.principal().isLimited() && found.key().expires().isEmpty())
        .flatMap(found -> byPassword(from, login, found.secret()))
        .orElseThrow(
            () ->
                new Refusal(
                    401,
                    "This access key is only for programs that use S3. Here, sign in as "
                        + login
                        + " with that user’s password."));
  }

  private Optional<User> byPassword(Optional<InetAddress> from, String login, String key) {
    Supplier<Optional<User>> check =
        () ->
            login.contains(":")
                ? auth.logIn(login, key).map(ConsoleUsers::local)
                : external.logIn(login, key);
    return reached(() -> guesses.attempt(from, login, key, check));
  }

  @Override
  public List<String> accountPrefixes() {
    return auth.accountPrefixes();
  }

  @Override
  public Optional<User> holder(String token) {
    return SessionTokens.isOurs(token)
        ? external.holder(token)
        : reached(() -> auth.identity(token)).map(Identity::user).flatMap(this::find);
  }

  @Override
  public String token(User user, Duration life) {
    return user.pass().isPresent()
        ? external.token(user.pass().get(), life)
        : reached(() -> auth.user(user.login())).map(known -> auth.token(known, life)).orElse("");
  }

  @Override
  public String linkAuthor(User user, String account) {
    return reached(() -> authors.seal(user.login(), account));
  }

  @Override
  public boolean mayCreateBuckets(User user) {
    try {
      return principal(user).filter(who -> createsBuckets.test(who, user.account())).isPresent();
    } catch (Failure | ApiException unknown) {
      return true;
    }
  }

  private Optional<Principal> principal(User user) {
    return user.pass().isPresent()
        ? external
            .federation()
            .holder(user.pass().get().token().reveal())
            .map(Federation.Holder::principal)
        : auth.user(user.login()).map(known -> auth.principal(known.identity()));
  }

  @Override
  public void signOut(String session, Instant until) {
    try {
      revocations.signOut(session, until);
    } catch (Failure failure) {
      throw new Unavailable();
    }
  }

  @Override
  public boolean hasSignedOut(String session) {
    return reached(() -> revocations.hasSignedOut(session));
  }

  @Override
  public void refused() {
    auth.countWrongKey();
  }

  private static User local(KnownUser user) {
    return new User(
        user.login(), user.mark(), user.account(), user.identity().groups(), Optional.empty());
  }

  /// Turns the proxy's exceptions into the console's.
  static <T> T reached(Supplier<T> needed) {
    try {
      return needed.get();
    } catch (Failure failure) {
      throw new Unavailable();
    } catch (ApiException e) {
      throw new Refusal(
          e.status(), Objects.requireNonNullElse(e.text(), "The proxy refuses this."));
    }
  }
}
