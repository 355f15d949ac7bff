package org.martlet.proxyserver.auth;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// Turns the users of tempauth, `account:user` with groups, into principals.
///
/// The rules are those of Swift's tempauth: an `.admin` of an account owns it, `.reseller_admin`
/// owns all, and `.reseller_reader` reads all.
public final class TempAuthPrincipals {
  private static final String RESELLER_ADMIN = ".reseller_admin";
  private static final String RESELLER_READER = ".reseller_reader";
  private static final String REPLICATOR = ".replicator";

  private final List<String> prefixes;

  /// By prefix, the group that owners of such accounts need besides.
  private final Map<String, String> required = new HashMap<>();

  TempAuthPrincipals(TempAuthConfig config) {
    this.prefixes = config.accountPrefixes();
    config
        .requiredGroups()
        .forEach((prefix, group) -> required.put(TempAuthConfig.accountPrefix(prefix), group));
  }

  /// The beginnings of account names, e.g. `AUTH_`; the first one is that of storage URLs.
  List<String> prefixes() {
    return prefixes;
  }

  Principal principal(Identity identity) {
    Set<String> groups = identity.groups();
    String tenant = OwnUsers.tenantOf(identity.user());
    List<String> accounts = new ArrayList<>();
    prefixes.forEach(prefix -> accounts.add(prefix + tenant));
    List<String> owned = new ArrayList<>();
    for (String group : groups) {
      prefixOf(group)
          .filter(prefix -> mayOwn(prefix, groups))
          .ifPresent(prefix -> owned.add(group));
    }
    return new Principal(
        OwnUsers.PROVIDER,
        identity.user(),
        tenant,
        OwnUsers.nameOf(identity.user()),
        groups,
        Set.copyOf(accounts),
        Set.copyOf(owned),
        role(groups),
        Limit.NONE);
  }

  /// Whether the owners of some accounts need this group besides.
  boolean isRequired(String group) {
    return required.containsValue(group);
  }

  private boolean mayOwn(String prefix, Set<String> groups) {
    String group = required.get(prefix);
    return group == null || groups.contains(group);
  }

  private static Principal.Role role(Set<String> groups) {
    if (groups.contains(RESELLER_ADMIN)) {
      return Principal.Role.RESELLER_ADMIN;
    }
    if (groups.contains(RESELLER_READER)) {
      return Principal.Role.RESELLER_READER;
    }
    return groups.contains(REPLICATOR) ? Principal.Role.REPLICATOR : Principal.Role.USER;
  }

  /// The account itself, which signs with its TempURL keys.
  Optional<Principal> account(String account) {
    return prefixOf(account)
        .map(prefix -> OwnUsers.owner(account.substring(prefix.length()), account));
  }

  /// The longest configured prefix of the account's name. A name that is only a prefix is no
  /// account.
  Optional<String> prefixOf(String account) {
    String longest = null;
    for (String prefix : prefixes) {
      boolean fits = account.startsWith(prefix) && account.length() > prefix.length();
      if (fits && (longest == null || prefix.length() > longest.length())) {
        longest = prefix;
      }
    }
    return Optional.ofNullable(longest);
  }
}
