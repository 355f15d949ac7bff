package org.martlet.proxyserver.auth.policy;

import java.util.Set;

/// A user or a group, as the holder of policies.
///
/// @param name a user's is `account:user`
public record Holder(boolean isUser, String name) {
  public static Holder user(String login) {
    return new Holder(true, login);
  }

  public static Holder group(String name) {
    return new Holder(false, name);
  }

  /// Its name, if it is a user.
  public Set<String> users() {
    return isUser ? Set.of(name) : Set.of();
  }

  /// Its name, if it is a group.
  public Set<String> groups() {
    return isUser ? Set.of() : Set.of(name);
  }
}
