package org.martlet.proxyserver.auth.federation;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.keys.KeySessions;
import org.martlet.proxyserver.auth.keys.Secrets;
import org.martlet.proxyserver.auth.session.Session;
import org.martlet.proxyserver.auth.session.SessionTokens;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// Seals the sessions of access keys like those of temporary keys. Nobody learns the secret in such
/// a copy, so it is worthless as a session token, which would lack the key's limits.
///
/// @param tokens opens the token of the user who asks for a key
/// @param copies seals the copy that is stored with the key
public record FederatedKeys(
    Federation federation, SessionTokens tokens, SessionTokens copies, RandomGenerator random)
    implements KeySessions {
  @Override
  public Optional<Duration> maxLife(Principal user) {
    Providers now = federation.providers();
    return !OwnUsers.isOwn(user) && now.rules().containsKey(user.provider())
        ? Optional.of(now.config().maxKeyLife())
        : Optional.empty();
  }

  @Override
  public Optional<String> copy(String token, AccessKey key) {
    return tokens
        .open(token, SessionTokens.NO_KEY)
        .filter(opened -> user(opened, key).isPresent())
        .map(opened -> copies.seal(copy(opened.session(), key), key.id()));
  }

  private Session copy(Session session, AccessKey key) {
    return new Session(
        session.origin(),
        session.generation(),
        session.issued(),
        key.expires().orElseThrow(),
        session.policies(),
        Secrets.next(random));
  }

  @Override
  public Optional<User> user(String copy, AccessKey key) {
    return copies.open(copy, key.id()).flatMap(opened -> user(opened, key));
  }

  private Optional<User> user(SessionTokens.Opened opened, AccessKey key) {
    return federation
        .holder(opened)
        .filter(holder -> holder.principal().id().equals(key.user()))
        .map(holder -> new User(holder.known(), holder.principal()));
  }
}
