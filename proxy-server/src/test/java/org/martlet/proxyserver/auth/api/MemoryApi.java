package org.martlet.proxyserver.auth.api;

import java.util.ArrayList;
import java.util.List;
import org.martlet.jobs.BucketDirectory;
import org.martlet.proxyserver.admin.AdminRouter;
import org.martlet.proxyserver.admin.AdminTable;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.Authentication;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.RemovedUsers;
import org.martlet.proxyserver.auth.policy.IdentityPolicies;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.front.Filter;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.rights.Authorizer;
import org.martlet.storageservice.rights.Senders;
import org.martlet.storageservice.seal.SealingKeys;

/// The operations on users, groups and keys, over stores in memory.
public final class MemoryApi {
  private MemoryApi() {}

  public static Filter.Next of(
      StoredUsers users,
      ReloadableAuth auth,
      AccessKeys keys,
      IdentityPolicies policies,
      Authenticator providers,
      Authorizer authorizer,
      AccessKeys.Environment around) {
    Administration admin =
        Administration.of(
            users,
            auth,
            keys,
            policies,
            new RemovedUsers(new MemorySmallObjects(), new NoBuckets(), new FixedInfo(), auth),
            login -> login.endsWith("@corp"),
            authorizer,
            around.clock());
    var guesses = new PasswordGuesses(around.clock(), around.random());
    List<Route<?, ?, ?>> routes =
        new ArrayList<>(new UserRequests(admin.users(), admin.rights(), auth).routes());
    routes.addAll(new KeyRequests(admin.keys()).routes());
    routes.addAll(new GroupRequests(admin.groups(), auth, login -> login).routes());
    routes.addAll(new PasswordRequests(admin.users(), users, auth, guesses).routes());
    return new AdminRouter(new AdminTable(routes), new Authentication(providers, authorizer));
  }

  public static Filter.Next withoutPolicies(
      StoredUsers users, ReloadableAuth auth, AccessKeys keys, AccessKeys.Environment around) {
    var policies =
        new IdentityPolicies(
            AccessKeyConfig.DEFAULT,
            new SealingKeys(List.of(new byte[32])),
            new MemorySmallObjects(),
            null,
            auth::storageAccount,
            around,
            time -> {});
    return of(
        users,
        auth,
        keys,
        policies,
        auth,
        (who, effect, container, facts) -> Senders.DENIED,
        around);
  }

  private record NoBuckets() implements BucketDirectory {
    @Override
    public List<String> accounts(String after) {
      return List.of();
    }

    @Override
    public List<String> containers(String account, String after) {
      return List.of();
    }
  }
}
