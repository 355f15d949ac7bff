package org.martlet.proxyserver.auth.manage;

import java.time.InstantSource;
import java.util.function.Predicate;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeyGuard;
import org.martlet.proxyserver.auth.policy.IdentityPolicies;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Authorizer;

/// Administers users, groups, access keys and policies for all APIs. Its operations decide about
/// rights, and tell the audit log what they change.
///
/// - Errors: an [ApiException], whose code the APIs translate; a `Failure` if the cluster does not
///   answer.
/// - Threads: any; blocks. A change returns when all proxies follow it.
public record Administration(
    UserAdministration users,
    GroupAdministration groups,
    KeyAdministration keys,
    PolicyAdministration policies,
    ManagerRights rights,
    Authorizer authorizer) {
  /// @param isExternal whether a login has the form of an external user's
  public static Administration of(
      StoredUsers users,
      ReloadableAuth auth,
      AccessKeys keys,
      IdentityPolicies stored,
      RemovedUsers removed,
      Predicate<String> isExternal,
      Authorizer authorizer,
      InstantSource clock) {
    var rights = new ManagerRights(auth);
    var directory = new AccountDirectory(users, auth, stored, isExternal, rights, clock);
    var guard = new KeyGuard(keys, users::hasKey);
    return new Administration(
        new UserAdministration(users, auth, keys, guard, removed, directory, rights),
        new GroupAdministration(directory, stored.groups(), users, auth, rights),
        new KeyAdministration(keys, guard, rights, authorizer),
        new PolicyAdministration(directory, stored, rights),
        rights,
        authorizer);
  }

  /// The sender of a request to MinIO's or Amazon's API, whose signature is valid.
  ///
  /// @throws ApiException 403 unless the key is an admin key
  public Manager signedBy(RequestContext request, Credential signer) {
    admit(request, signer, authorizer);
    Principal by = request.manager("users");
    return new Manager(by, by.tenant(), true, request.audit());
  }

  /// Makes the user of a key the sender of a request that administers.
  ///
  /// @throws ApiException 403 unless the key is an admin key
  public static void admit(RequestContext request, Credential signer, Authorizer authorizer) {
    request.authenticated(signer.principal(), authorizer);
    request.audit().signedWith(signer.accessKeyId());
    if (!signer.administers()) {
      throw new ApiException(
          403,
          "This access key is not marked to administer. Make one with: martlet keys create --admin");
    }
  }
}
