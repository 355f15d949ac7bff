package org.martlet.storageservice.rights;

import org.jspecify.annotations.Nullable;

/// Finds the ACLs of accounts, by which owners give rights to others.
@FunctionalInterface
public interface AccountAcls {

  /// The ACL in the form of [AccountAcl#clean]; null if the account has none or does not exist.
  @Nullable String of(String account);
}
