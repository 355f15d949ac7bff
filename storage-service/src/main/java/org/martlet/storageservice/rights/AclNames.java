package org.martlet.storageservice.rights;

import java.util.Set;
import java.util.function.Predicate;
import org.martlet.storageservice.policy.Principal;

/// Tells whom the names in an account's ACLs mean, where providers have the same names.
@FunctionalInterface
public interface AclNames {
  /// A principal has the same names in every account.
  AclNames GROUPS = (acl, who, account) -> acl.test(who.groups());

  /// @param acl tells whether the ACL has one of some names
  boolean mean(Predicate<Set<String>> acl, Principal who, String account);

  /// Whether `*:*` means this principal.
  default boolean wildcardMeans(Principal who, String account) {
    return false;
  }
}
