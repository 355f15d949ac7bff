package org.martlet.storageservice.policy;

import com.google.common.collect.Sets;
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
/// @param hasNumbers whether some names have an [AccountNumber]
record Principals(Set<String> names, boolean isNegated, boolean areBound, boolean hasNumbers) {
  static final String EVERYBODY = "*";
  static final Principals ALL = new Principals(Set.of(EVERYBODY), false, true);

  /// Everybody with a key.
  static final String AUTHENTICATED = ".authenticated";

  Principals(Set<String> names, boolean isNegated, boolean areBound) {
    this(names, isNegated, areBound, !AccountNumber.in(names).isEmpty());
  }

  boolean isEverybody() {
    return names.contains(EVERYBODY);
  }

  /// Whether it applies to the sender of a request. The number of the bucket's account gives
  /// nothing to users of other accounts, whatever their names, numbers and groups are.
  boolean include(PolicyRequest request) {
    if (!hasNumbers || areBound || !request.isFromOtherAccount()) {
      return include(request.sender());
    }
    String own = request.accountNumber();
    Set<String> others = Sets.filter(names, name -> !(name + ":").startsWith(own + ":"));
    return new Principals(others, isNegated, false, true).include(request.sender());
  }

  /// Whether it can apply to a sender.
  boolean include(Optional<Principal> sender) {
    return isNegated != (isEverybody() || sender.filter(this::mean).isPresent());
  }

  private boolean mean(Principal who) {
    return !Collections.disjoint(names, who.groups())
        || !Collections.disjoint(names, UserFacts.names(who))
        || (hasNumbers && !Collections.disjoint(names, UserFacts.numberedNames(who)))
        || (areBound
            && (names.contains(AUTHENTICATED) || !Collections.disjoint(names, who.accounts())));
  }
}
