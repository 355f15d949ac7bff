package org.martlet.proxyserver;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.martlet.jobs.wiring.Jobs;
import org.martlet.proxyserver.admin.AdminErrors;
import org.martlet.proxyserver.admin.AdminRouter;
import org.martlet.proxyserver.admin.AdminTable;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.api.GroupRequests;
import org.martlet.proxyserver.auth.api.InlinePolicyRequests;
import org.martlet.proxyserver.auth.api.KeyRequests;
import org.martlet.proxyserver.auth.api.PasswordRequests;
import org.martlet.proxyserver.auth.api.PolicyRequests;
import org.martlet.proxyserver.auth.api.UserRequests;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.IdentityCheck;
import org.martlet.proxyserver.auth.federation.IdentityRequests;
import org.martlet.proxyserver.auth.keystone.KeystoneAuth;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.operator.AuditRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.TraceRequests;
import org.martlet.proxyserver.auth.policy.AccessRequests;
import org.martlet.proxyserver.auth.policy.Explainer;
import org.martlet.proxyserver.auth.policy.PolicyWarnings;
import org.martlet.proxyserver.auth.policy.WarningRequests;
import org.martlet.proxyserver.bucket.BucketRequests;
import org.martlet.proxyserver.bucket.StorageCheck;
import org.martlet.proxyserver.front.CatchErrors;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.jobs.BackfillRequests;
import org.martlet.proxyserver.jobs.ImportRequests;
import org.martlet.proxyserver.jobs.MirrorRequests;
import org.martlet.proxyserver.jobs.MoveRequests;
import org.martlet.proxyserver.jobs.RestoreRequests;
import org.martlet.proxyserver.remote.RealmRequests;
import org.martlet.proxyserver.remote.RemoteRequests;
import org.martlet.proxyserver.remote.SourceRequests;
import org.martlet.proxyserver.swift.Gatekeeper;
import org.martlet.proxyserver.usage.GivenNames;
import org.martlet.storageservice.keystore.LockedBuckets;
import org.martlet.storageservice.remote.Remotes;
import org.martlet.storageservice.wiring.StorageService;

/// Puts the parts of the JSON API together.
final class JsonRoutes {
  private JsonRoutes() {}

  static Filter.Next of(
      ProxyServerConfig config,
      StorageService services,
      Jobs jobs,
      AccessControl access,
      Reloadable reloadable,
      Executor threads,
      ProxyEnvironment process) {
    var warnings =
        new PolicyWarnings(
            access.users(),
            access.stored()::mayHaveMember,
            access.sessions().federation(),
            services.cache());
    List<Route<?, ?, ?>> routes = new ArrayList<>(ofBuckets(services, jobs, process));
    routes.addAll(ofAccess(services, access, warnings, threads));
    routes.addAll(ofCredentials(access, warnings));
    GivenNames names = new GivenNames(access.users()::accountPrefixes, config.constraints());
    routes.addAll(ClusterRoutes.of(process.cluster(), services, reloadable.rules(), names));
    routes.addAll(new SourceRequests(services).routes());
    routes.addAll(new RealmRequests(services.realms(), names).routes());
    routes.addAll(new MirrorRequests(jobs.mirrors(), services, names).routes());
    routes.addAll(new AuditRequests(process.auditSearch()).routes());
    routes.addAll(new TraceRequests(process.tracer()).routes());
    routes.addAll(
        new RemoteRequests(
                services,
                Remotes.Uses.either(jobs.imports()::useOf, services.mirrors()::useOf),
                names)
            .routes());
    routes.addAll(new ImportRequests(jobs.imports(), services.remotes(), names).routes());
    routes.addAll(
        new RestoreRequests(
                jobs.restores(), names, reloadable.rules(), services.storage()::reclaimedBefore)
            .routes());
    AdminTable table = new AdminTable(routes);
    AdminRouter router = new AdminRouter(table, access.adminFilter(config.s3()));

    return Filter.chain(
        List.of(
            reloadable.accessLog(),
            new CatchErrors(new AdminErrors(table)::response),
            new Gatekeeper()),
        router);
  }

  /// The operations about who somebody is, and what they may do.
  private static List<Route<?, ?, ?>> ofAccess(
      StorageService services, AccessControl access, PolicyWarnings warnings, Executor threads) {
    StoredIdentities stored = access.stored();
    Sessions sessions = access.sessions();
    ReloadableAuth users = access.users();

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
    return Stream.of(
            new AccessRequests(
                    explainer, users, sessions.federation(), stored.keys(), sessions.keystone())
                .routes(),
            new IdentityRequests(check, sessions.revocations()).routes(),
            new WarningRequests(warnings, users, sessions.federation()).routes(),
            stored.lent().routes())
        .flatMap(List::stream)
        .toList();
  }

  /// The operations about buckets, and how they are stored.
  private static List<Route<?, ?, ?>> ofBuckets(
      StorageService services, Jobs jobs, ProxyEnvironment process) {
    var containers = services.containers();
    var layers = services.layers();
    var cluster = services.cluster();
    var locks = new LockedBuckets(services.accounts(), containers, process.clock());
    var storage = services.bucketStorage(jobs.moves());
    return Stream.of(
            new BackfillRequests(jobs.encryption(), services.keys(), services.cache()).routes(),
            new BucketRequests(containers, layers, services.uploads(), cluster.eventReceivers())
                .routes(),
            new EncryptionRequests(services.encryption(), locks).routes(),
            new MoveRequests(jobs.moves(), storage, services.cache(), process.clock()).routes(),
            new StorageCheck(containers, cluster.policies(), layers.classes()).routes())
        .flatMap(List::stream)
        .toList();
  }

  /// The operations on users, groups, keys and policies.
  private static List<Route<?, ?, ?>> ofCredentials(AccessControl access, PolicyWarnings warnings) {
    Administration admin = access.administration();
    ReloadableAuth users = access.users();
    Federation federation = access.sessions().federation();
    return Stream.of(
            new UserRequests(admin.users(), admin.rights(), users).routes(),
            new PasswordRequests(
                    admin.users(), access.stored().users(), users, access.sessions().guesses())
                .routes(),
            new GroupRequests(admin.groups(), users, federation::spelling).routes(),
            new KeyRequests(admin.keys()).routes(),
            new PolicyRequests(admin, users, federation, warnings).routes(),
            new InlinePolicyRequests(admin.policies(), admin.rights(), users, federation).routes())
        .flatMap(List::stream)
        .toList();
  }
}
