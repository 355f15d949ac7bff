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
import org.martlet.storageservice.wiring.ClusterSettings;

/// Puts together what lets external users in, issues sealed tokens, and revokes them.
///
/// @param tokens seals the sessions that clients hold, which end with the cluster's secret
/// @param copies seals the sessions that the cluster stores with access keys
record Sessions(
    SessionTokens tokens,
    SessionTokens copies,
    Revocations revocations,
    Federation federation,
    LinkAuthors authors,
    PasswordGuesses guesses,
    Optional<KeystoneAuth> keystone) {
  static Sessions of(
      ProxyServerConfig config,
      ClusterSettings cluster,
      AccessKeys.Place place,
      ReloadableAuth users,
      AccessKeys.Environment around) {
    SessionTokens copies = new SessionTokens(cluster.sealing(), place, around);
    SessionTokens tokens = copies.sealedWith(cluster.sessionKeys(), around);
    Revocations revocations = new Revocations(config.accessKeys(), place, around);
    var federation = new Federation(config.identity(), users, tokens, revocations, around.clock());
    return new Sessions(
        tokens,
        copies,
        revocations,
        federation,
        new LinkAuthors(users, federation, revocations, cluster.sealing(), around.random()),
        new PasswordGuesses(around.clock(), around.random()),
        config.keystone().map(table -> new KeystoneAuth(table, config.tempAuth(), around.clock())));
  }
}
