package org.martlet.proxyserver;

import java.util.Optional;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.LinkAuthors;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keystone.KeystoneAuth;
import org.martlet.proxyserver.auth.session.Revocations;
import org.martlet.proxyserver.auth.session.SessionTokens;
import org.martlet.storageservice.seal.SealingKeys;

/// Puts together what lets external users in, issues sealed tokens, and revokes them.
record Sessions(
    SessionTokens tokens,
    Revocations revocations,
    Federation federation,
    LinkAuthors authors,
    PasswordGuesses guesses,
    Optional<KeystoneAuth> keystone) {
  static Sessions of(
      ProxyServerConfig config,
      SealingKeys sealing,
      AccessKeys.Place place,
      ReloadableAuth users,
      AccessKeys.Environment around) {
    SessionTokens tokens = new SessionTokens(sealing, place, around);
    Revocations revocations = new Revocations(config.accessKeys(), place, around);
    var federation = new Federation(config.identity(), users, tokens, revocations, around.clock());
    return new Sessions(
        tokens,
        revocations,
        federation,
        new LinkAuthors(users, federation, revocations, sealing, around.random()),
        new PasswordGuesses(around.clock(), around.random()),
        config.keystone().map(table -> new KeystoneAuth(table, config.tempAuth(), around.clock())));
  }
}
