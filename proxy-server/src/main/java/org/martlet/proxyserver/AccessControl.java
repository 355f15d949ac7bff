package org.martlet.proxyserver;

import com.google.common.collect.Sets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.proxyserver.auth.Authentication;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.TempAuth;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keystone.KeystoneAuth;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.operator.SignedByCluster;
import org.martlet.proxyserver.auth.session.TemporaryKeys;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.s3.S3Config;
import org.martlet.proxyserver.s3.iam.IamApi;
import org.martlet.proxyserver.s3.query.QueryEndpoint;
import org.martlet.proxyserver.s3.sign.Credentials;
import org.martlet.proxyserver.s3.sign.SignatureRules;
import org.martlet.proxyserver.s3.sign.Signatures;
import org.martlet.proxyserver.s3.sts.StsApi;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.rights.AccessDecider;
import org.martlet.storageservice.rights.AclNames;
import org.martlet.storageservice.rights.Authorizer;
import org.martlet.storageservice.rights.WithoutDisabledGroups;
import org.martlet.storageservice.wiring.ClusterSettings;
import org.martlet.storageservice.wiring.StorageService;

/// Puts together who a request comes from and what the sender may do. A new provider of identities
/// is one more entry in [#of].
///
/// @param providers all providers, in the order in which they are asked
/// @param authorizer decides about the rights of requests to every API
/// @param filter authenticates requests that have a token, or are signed with the cluster's secret
record AccessControl(
    StoredIdentities stored,
    Sessions sessions,
    TemporaryKeys temporary,
    Authenticator providers,
    Authorizer authorizer,
    Filter filter,
    InstantSource clock) {
  static AccessControl of(
      ProxyServerConfig config,
      ClusterSettings cluster,
      StorageService services,
      AccessKeys.Environment around) {
    StoredIdentities stored = StoredIdentities.of(config, cluster, services, around);
    ReloadableAuth users = stored.auth();
    Sessions sessions = stored.sessions();
    InfoCache cache = services.cache();
    AccessDecider rules =
        new AccessDecider(
            users::serves,
            account -> cache.accountInfo(account).header(ListingAttributes.ACCOUNT_ACL),
            stored.policies()::of,
            sessions.keystone().map(KeystoneAuth::aclNames).orElse(AclNames.GROUPS),
            config.s3().region());
    Authorizer decider = new WithoutDisabledGroups(rules, stored.policies().groups()::of);
    List<Authenticator> asked =
        new ArrayList<>(List.of(users, stored.keys(), stored.lent(), sessions.federation()));
    sessions.keystone().ifPresent(asked::add);
    Authenticator lasting = Authenticator.firstOf(asked);
    TemporaryKeys temporary =
        new TemporaryKeys(
            sessions.tokens(),
            sessions.revocations(),
            lasting,
            sessions.federation(),
            stored.policies()::ofRole,
            around);
    Authenticator providers = Authenticator.firstOf(List.of(temporary, lasting));
    Filter byToken = new Authentication(providers, decider);
    return new AccessControl(
        stored,
        sessions,
        temporary,
        providers,
        decider,
        new SignedByCluster(cluster.secret(), byToken, decider, around.clock(), around.random()),
        around.clock());
  }

  Administration administration() {
    return Administration.of(
        stored.users(),
        users(),
        stored.keys(),
        stored.policies(),
        stored.removed(),
        sessions.federation()::isExternal,
        authorizer,
        clock);
  }

  /// Martlet's own users.
  ReloadableAuth users() {
    return stored.auth();
  }

  /// Applies the configuration of users and of their providers, but for Keystone's.
  void change(ProxyServerConfig config, ClusterSecret secret, InstantSource clock) {
    sessions.federation().change(config.identity());
    Set<String> before = users().configuredGroups().keySet();
    users().change(new TempAuth(config.tempAuth(), stored.users(), secret, clock));
    Set<String> gone = Sets.difference(before, users().configuredGroups().keySet());
    stored.removed().rememberConfigured(gone);
  }

  /// Answers at the log-in URL of Swift's API.
  Filter logIn() {
    return users().endpoint(sessions.federation(), sessions.guesses());
  }

  /// Tells the clients of Swift's API where else they can log in.
  Filter challenge() {
    return sessions
        .keystone()
        .map(KeystoneAuth::challenge)
        .orElse((request, next) -> next.handle(request));
  }

  /// Whether a name in an ACL may mean any user.
  boolean mayMeanAnybody(String name) {
    return sessions.federation().mayMeanAnybody(name)
        || sessions.keystone().filter(keystone -> keystone.mayMeanAnybody(name)).isPresent()
        || users().mayMeanAnybody(name);
  }

  /// Authenticates requests to the admin API.
  Filter adminFilter(S3Config config) {
    return new SignedByKey(signatures(config), filter, authorizer, users()::countWrongKey);
  }

  Signatures signatures(S3Config config) {
    return new Signatures(
        Credentials.of(providers), new SignatureRules(Optional.empty(), config.publicHosts()));
  }

  /// Answers the calls of STS and IAM.
  QueryEndpoint query(S3Config config) {
    StsApi sts = new StsApi(temporary, sessions.federation(), sessions.guesses(), authorizer);
    return new QueryEndpoint(
        List.of(sts, new IamApi(administration())),
        signatures(config),
        authorizer,
        users()::countWrongKey);
  }
}
