package org.martlet.proxyserver.auth;

import java.util.List;
import java.util.Optional;

/// Users that the cluster itself stores, besides those of the configuration.
///
/// - Errors: a [org.martlet.storageservice.container.Failure] if a user cannot be looked up
///   now.
/// - Threads: any; blocks.
public interface ClusterUsers {
  /// A stored user.
  ///
  /// @param login `account:user`
  /// @param groups as in the configuration, e.g. `.admin`
  /// @param mark a text that changes with the user's key
  record Found(
      String login, List<String> groups, String mark, boolean isDisabled, boolean hasKeyFromOwner) {
    public Found {
      groups = List.copyOf(groups);
    }
  }

  /// The user with that login. A change through another proxy may take seconds to arrive.
  Optional<Found> find(String login);

  /// The same, also if the change was made a moment ago.
  Optional<Found> latest(String login);

  /// The accounts that have users, but no more than two.
  List<String> firstTwoAccounts();

  /// Whether the account has a user.
  boolean hasAccount(String account);

  /// Whether a user is in the group. Also true if there are too many users to find out.
  boolean mayHaveGroup(String group);

  /// The user with that key, even a disabled one. The check is slow on purpose, and takes as long
  /// if there is no such user.
  Optional<Found> check(String login, String key);
}
