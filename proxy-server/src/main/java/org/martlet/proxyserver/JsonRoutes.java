package org.martlet.proxyserver;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.martlet.jobs.Jobs;
import org.martlet.proxyserver.admin.AdminErrors;
import org.martlet.proxyserver.admin.AdminRouter;
import org.martlet.proxyserver.admin.AdminTable;
import org.martlet.proxyserver.admin.Route;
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
import org.martlet.proxyserver.auth.policy.GroupRequests;
import org.martlet.proxyserver.auth.policy.PolicyRequests;
import org.martlet.proxyserver.auth.policy.PolicyWarnings;
import org.martlet.proxyserver.auth.policy.WarningRequests;
import org.martlet.proxyserver.auth.users.PasswordRequests;
import org.martlet.proxyserver.auth.users.UserRequests;
import org.martlet.proxyserver.bucket.BucketRequests;
import org.martlet.proxyserver.bucket.StorageCheck;
import org.martlet.proxyserver.front.AccessLog;
import org.martlet.proxyserver.front.CatchErrors;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.jobs.BackfillRequests;
import org.martlet.proxyserver.jobs.MoveRequests;
import org.martlet.proxyserver.s3.S3Config;
import org.martlet.proxyserver.swift.Gatekeeper;
import org.martlet.storageservice.keystore.LockedBuckets;
import org.martlet.storageservice.wiring.StorageService;

/// Puts the parts of the JSON API together.
final class JsonRoutes {
  private JsonRoutes() {}

  static Filter.Next of(
      S3Config s3,
      StorageService services,
      Jobs jobs,
      AccessControl access,
      AccessLog log,
      Executor threads,
      ProxyEnvironment process) {
    List<Route<?, ?, ?>> routes = new ArrayList<>();
    routes.addAll(new AuditRequests(process.auditSearch()).routes());
    AdminTable table = new AdminTable(routes);
    AdminRouter router = new AdminRouter(table, access.adminFilter(s3));
    Map<String, Filter.Next> parts = parts(services, jobs, access, threads, process);
    return Filter.chain(
        List.of(log, new CatchErrors(new AdminErrors(table)::response), new Gatekeeper()),
        request ->
            parts.entrySet().stream()
                .filter(
                    part ->
                        (request.rawPath() + "/").startsWith(part.getKey() + "/")
                            && !router.has(request))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(router)
                .handle(request));
  }

  /// What is not in the table, by the path at which each part begins.
  private static Map<String, Filter.Next> parts(
      StorageService services,
      Jobs jobs,
      AccessControl access,
      Executor threads,
      ProxyEnvironment process) {
    StoredIdentities stored = access.stored();
    Sessions sessions = access.sessions();
    ReloadableAuth users = access.users();
    Filter sender = access.filter();
    List<Filter> front = List.of();
    List<Filter> withSender = Stream.concat(front.stream(), Stream.of(sender)).toList();
    Explainer explainer =
        new Explainer(services.cache(), services.layers().acls(), access.authorizer());
    IdentityCheck check =
        new IdentityCheck(
            sessions.federation(),
            users,
            access.providers(),
            sessions.keystone().map(KeystoneAuth::provider).stream().toList(),
            access.authorizer()::attached,
            threads);
    var warnings =
        new PolicyWarnings(
            users, stored.users()::mayHaveMember, sessions.federation(), services.cache());
    Map<String, Filter.Next> all =
        new HashMap<>(
            Map.ofEntries(
                route(
                    AccessRequests.PATH,
                    front,
                    new AccessRequests(
                        explainer,
                        users,
                        sessions.federation(),
                        stored.keys(),
                        sessions.keystone(),
                        sender)),
                route(
                    IdentityRequests.PATH,
                    withSender,
                    new IdentityRequests(check, sessions.revocations())),
                route(
                    PolicyRequests.PATH,
                    withSender,
                    new PolicyRequests(stored.policies(), users, sessions.federation(), warnings)),
                route(
                    WarningRequests.PATH,
                    withSender,
                    new WarningRequests(warnings, users, sessions.federation()))));
    all.putAll(ofCredentials(access, front, withSender));
    all.putAll(ofBuckets(services, jobs, withSender, process));
    return Map.copyOf(all);
  }

  /// The parts about buckets, and how they are stored.
  private static Map<String, Filter.Next> ofBuckets(
      StorageService services, Jobs jobs, List<Filter> withSender, ProxyEnvironment process) {
    var moves =
        new MoveRequests(
            jobs.moves(), services.bucketStorage(jobs.moves()), services.cache(), process.clock());
    return Map.ofEntries(
        route(
            BackfillRequests.PATH,
            withSender,
            new BackfillRequests(jobs.encryption(), services.keys(), services.cache())),
        route(
            BucketRequests.PATH,
            withSender,
            new BucketRequests(
                services.containers(),
                services.layers().tags(),
                services.uploads(),
                services.cluster().eventReceivers())),
        route(
            EncryptionRequests.PATH,
            withSender,
            new EncryptionRequests(
                services.encryption(),
                new LockedBuckets(services.accounts(), services.containers(), process.clock()))),
        route(MoveRequests.PATH, withSender, moves),
        route(
            StorageCheck.PATH,
            withSender,
            new StorageCheck(
                services.containers(),
                services.cluster().policies(),
                services.layers().classes())));
  }

  /// The parts that manage users, groups and keys.
  private static Map<String, Filter.Next> ofCredentials(
      AccessControl access, List<Filter> front, List<Filter> withSender) {
    StoredIdentities stored = access.stored();
    Sessions sessions = access.sessions();
    ReloadableAuth users = access.users();
    Filter sender = access.filter();
    return Map.ofEntries(
        route(AccountKeys.PATH, withSender, stored.lent()::lend),
        route(GroupRequests.PATH, withSender, new GroupRequests(stored.policies().groups(), users)),
        route(KeyRequests.PATH, front, new KeyRequests(stored.keys(), stored.guard(), sender)),
        route(
            PasswordRequests.PATH,
            withSender,
            new PasswordRequests(stored.users(), users, stored.guard(), sessions.guesses())),
        route(
            UserRequests.PATH,
            front,
            new UserRequests(
                stored.users(), stored.keys(), stored.policies()::forgetUser, users, sender)));
  }

  private static Map.Entry<String, Filter.Next> route(
      String path, List<Filter> filters, Filter.Next end) {
    return Map.entry(path, Filter.chain(filters, end));
  }
}
