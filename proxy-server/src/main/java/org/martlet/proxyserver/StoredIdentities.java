package org.martlet.proxyserver;

import java.util.Optional;
import org.martlet.jobs.ClusterCatalog;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.TempAuth;
import org.martlet.proxyserver.auth.federation.FederatedKeys;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.manage.RemovedUsers;
import org.martlet.proxyserver.auth.operator.AccountKeys;
import org.martlet.proxyserver.auth.policy.IdentityPolicies;
import org.martlet.proxyserver.auth.policy.PolicyFlags;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.storageservice.wiring.ClusterSettings;
import org.martlet.storageservice.wiring.OwnObjects;
import org.martlet.storageservice.wiring.StorageService;

/// Puts together Martlet's own users, sessions, keys, and the identity policies of all accounts.
///
/// @param auth knows the configured and the stored users
/// @param lent the keys that operators borrow
record StoredIdentities(
    StoredUsers users,
    ReloadableAuth auth,
    Sessions sessions,
    AccessKeys keys,
    AccountKeys lent,
    IdentityPolicies policies,
    RemovedUsers removed) {
  static StoredIdentities of(
      ProxyServerConfig config,
      ClusterSettings cluster,
      StorageService services,
      AccessKeys.Environment around) {
    AccessKeyConfig caching = config.accessKeys();
    OwnObjects own = services.own();
    StoredUsers.Hashing hashing =
        StoredUsers.Hashing.on(
            Runtime.getRuntime().availableProcessors(),
            task -> Thread.ofPlatform().daemon().name("log-in").start(task));
    StoredUsers users = new StoredUsers(caching, cluster.sealing(), own::in, hashing, around);
    ReloadableAuth auth =
        new ReloadableAuth(
            new TempAuth(config.tempAuth(), users, cluster.secret(), around.clock()));
    Sessions sessions = Sessions.of(config, cluster, own::in, auth, around);
    return new StoredIdentities(
        users,
        auth,
        sessions,
        new AccessKeys(
            caching,
            cluster.sealing(),
            own::in,
            auth,
            new FederatedKeys(
                sessions.federation(), sessions.tokens(), sessions.copies(), around.random()),
            around),
        new AccountKeys(
            cluster.secret(),
            own.in(AccessKeys.Place.ACCOUNT, AccessKeys.CONTAINER),
            auth,
            around.clock()),
        new IdentityPolicies(
            caching,
            cluster.sealing(),
            own.in(
                AccessKeys.Place.ACCOUNT, IdentityPolicies.CONTAINER, IdentityPolicies.MAX_BYTES),
            PolicyFlags.of(services.accounts(), services.cache(), around.clock()),
            auth::storageAccount,
            around,
            Thread::sleep),
        new RemovedUsers(
            own.in(AccessKeys.Place.ACCOUNT, RemovedUsers.CONTAINER),
            new ClusterCatalog(services.storage(), "removed-users", bucket -> Optional.empty()),
            services.cache(),
            auth));
  }

  /// Whether a group may have a stored member, or one that the account has given it.
  boolean mayHaveMember(String account, String group) {
    return policies.hasMembers(account, group) || users.mayHaveMember(account, group);
  }
}
