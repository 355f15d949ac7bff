package org.martlet.storageservice.policy;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/// The users to whom a statement applies.
///
/// @param names users, accounts for all their users, and groups, as in ACLs; `*` for everybody,
///     also without a key
/// @param isNegated whether it applies to all others instead
/// @param areBound whether the statement denies them something. Then an account's id (`AUTH_test`)
///     means all its users; in a grant it means the owners, as in an ACL and at Amazon
record Principals(Set<String> names, boolean isNegated, boolean areBound) {
  static final String EVERYBODY = "*";
  static final Principals ALL = new Principals(Set.of(EVERYBODY), false, true);

  /// Everybody with a key.
  static final String AUTHENTICATED = ".authenticated";

  boolean isEverybody() {
    return names.contains(EVERYBODY);
  }

  boolean include(Optional<Principal> sender) {
    return isNegated != (isEverybody() || sender.filter(this::mean).isPresent());
  }

  private boolean mean(Principal who) {
    return !Collections.disjoint(names, who.groups())
        || !Collections.disjoint(names, UserFacts.names(who))
        || (areBound
            && (names.contains(AUTHENTICATED) || !Collections.disjoint(names, who.accounts())));
  }
}
