package org.martlet.storageservice.container;

import java.util.Set;

/// Limits for accounts.
///
/// @param maxContainers the most containers in one account; 0 for no limit
/// @param exempt accounts without this limit
public record AccountLimits(int maxContainers, Set<String> exempt) {
  public static final AccountLimits NONE = new AccountLimits(0, Set.of());

  public AccountLimits {
    exempt = Set.copyOf(exempt);
  }

  boolean allowAnother(String account, long containers) {
    return maxContainers == 0 || containers < maxContainers || exempt.contains(account);
  }
}
