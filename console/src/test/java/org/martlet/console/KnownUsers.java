package org.martlet.console;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.identity.ExternalUser;
import org.martlet.identity.oidc.OidcProvider;

/// Users in memory, whose tokens are `token of LOGIN`.
final class KnownUsers implements Users {
  final Map<String, User> users = new ConcurrentHashMap<>();
  private final Set<String> signedOut = ConcurrentHashMap.newKeySet();
  int refused;
  boolean isDown;
  boolean lacksSignOuts;

  KnownUsers with(String login, String key, String... groups) {
    users.put(
        login,
        new User(login, key, "AUTH_" + login.split(":")[0], Set.of(groups), Optional.empty()));
    return this;
  }

  @Override
  public List<String> accountPrefixes() {
    return List.of("AUTH_");
  }

  @Override
  public Optional<User> find(String login) {
    if (isDown) {
      throw new Unavailable();
    }
    return Optional.ofNullable(users.get(login));
  }

  @Override
  public Optional<User> logIn(Optional<InetAddress> from, String login, String key) {
    return find(login).filter(user -> user.mark().equals(key));
  }

  @Override
  public Optional<User> holder(String token) {
    return token.startsWith("token of ") ? find(token.substring(9)) : Optional.empty();
  }

  @Override
  public String token(User user, Duration life) {
    return "token of " + user.login();
  }

  @Override
  public String linkAuthor(User user, String account) {
    return "of-" + account;
  }

  @Override
  public boolean mayCreateBuckets(User user) {
    return false;
  }

  @Override
  public void signOut(String session, Instant until) {
    signedOut.add(session);
  }

  @Override
  public boolean hasSignedOut(String session) {
    if (lacksSignOuts) {
      throw new Unavailable();
    }
    return signedOut.contains(session);
  }

  @Override
  public ExternalUsers external() {
    return new NoProviders();
  }

  private static final class NoProviders implements ExternalUsers {
    @Override
    public List<OidcProvider> issuers() {
      return List.of();
    }

    @Override
    public boolean hasDirectory() {
      return false;
    }

    @Override
    public User admit(ExternalUser user) {
      throw new AssertionError();
    }

    @Override
    public Optional<User> holder(String token) {
      return Optional.empty();
    }

    @Override
    public String seal(String text, String context) {
      throw new AssertionError();
    }

    @Override
    public Optional<String> open(String sealed, String context) {
      return Optional.empty();
    }
  }

  @Override
  public void refused() {
    refused++;
  }
}
