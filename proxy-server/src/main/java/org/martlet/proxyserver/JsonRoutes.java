package org.martlet.proxyserver;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.IdentityCheck;
import org.martlet.proxyserver.auth.federation.IdentityRequests;
import org.martlet.proxyserver.auth.keys.KeyRequests;
import org.martlet.proxyserver.auth.keystone.KeystoneAuth;
import org.martlet.proxyserver.auth.operator.AccountKeys;
import org.martlet.proxyserver.auth.operator.AuditRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.policy.AccessRequests;
import org.martlet.proxyserver.auth.policy.Explainer;
import org.martlet.proxyserver.auth.policy.PolicyRequests;
import org.martlet.proxyserver.auth.users.UserRequests;
import org.martlet.proxyserver.backfill.BackfillRequests;
import org.martlet.proxyserver.bucket.BucketRequests;
import org.martlet.proxyserver.front.AccessLog;
import org.martlet.proxyserver.front.CatchErrors;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.service.keystore.LockedBuckets;
import org.martlet.proxyserver.swift.Gatekeeper;

/// Puts the parts of the JSON API together.
final class JsonRoutes {
  private JsonRoutes() {}

  /// By the path at which each part begins.
  static Map<String, Filter.Next> of(
      Services services,
      AccessControl access,
      AccessLog log,
      Executor threads,
      ProxyEnvironment process) {
    StoredIdentities stored = access.stored();
    Sessions sessions = access.sessions();
    ReloadableAuth users = access.users();
    Filter sender = access.filter();
    List<Filter> front = List.of(log, new CatchErrors(), new Gatekeeper());
    List<Filter> withSender = Stream.concat(front.stream(), Stream.of(sender)).toList();
    Explainer explainer =
        new Explainer(services.cache(), services.layers().acls(), access.authorizer());
    IdentityCheck check =
        new IdentityCheck(
            sessions.federation(),
            users,
            access.providers(),
            sessions.keystone().map(KeystoneAuth::provider).stream().toList(),
            threads);
    return Map.of(
        AccessRequests.PATH,
        Filter.chain(
            front,
            new AccessRequests(
                explainer,
                users,
                sessions.federation(),
                stored.keys(),
                sessions.keystone(),
                sender)),
        AccountKeys.PATH,
        Filter.chain(withSender, stored.lent()::lend),
        AuditRequests.PATH,
        Filter.chain(withSender, new AuditRequests(process.auditSearch())),
        BackfillRequests.PATH,
        Filter.chain(
            withSender,
            new BackfillRequests(services.backfill(), services.keys(), services.cache())),
        BucketRequests.PATH,
        Filter.chain(
            withSender,
            new BucketRequests(
                services.containers(),
                services.layers().tags(),
                services.uploads(),
                services.eventReceivers())),
        EncryptionRequests.PATH,
        Filter.chain(
            withSender,
            new EncryptionRequests(
                services.encryption(),
                new LockedBuckets(services.accounts(), services.containers(), process.clock()))),
        IdentityRequests.PATH,
        Filter.chain(withSender, new IdentityRequests(check, sessions.revocations())),
        KeyRequests.PATH,
        Filter.chain(front, new KeyRequests(stored.keys(), sender)),
        PolicyRequests.PATH,
        Filter.chain(
            withSender, new PolicyRequests(stored.policies(), users, sessions.federation())),
        UserRequests.PATH,
        Filter.chain(
            front,
            new UserRequests(
                stored.users(), stored.keys(), stored.policies()::forgetUser, users, sender)));
  }
}
