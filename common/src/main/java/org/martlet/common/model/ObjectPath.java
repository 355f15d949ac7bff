package org.martlet.common.model;

import org.jspecify.annotations.Nullable;

/// The name of an account, a container or an object, decoded (not percent-encoded).
///
/// This class does not check the length of names, because the limits are in the proxy's
/// configuration. Account and container have no slash; no part is empty; an object needs a
/// container.
///
/// @param account the account, e.g. `AUTH_test`
/// @param container null for an account's own path
/// @param object null for an account's or a container's path
public record ObjectPath(String account, @Nullable String container, @Nullable String object) {
  public ObjectPath {
    check("account", account, false);
    if (container != null) {
      check("container", container, false);
    }
    if (object != null) {
      if (container == null) {
        throw new IllegalArgumentException("an object needs a container");
      }
      check("object", object, true);
    }
  }

  public static ObjectPath account(String account) {
    return new ObjectPath(account, null, null);
  }

  public static ObjectPath container(String account, String container) {
    return new ObjectPath(account, container, null);
  }

  public static ObjectPath object(String account, String container, String object) {
    return new ObjectPath(account, container, object);
  }

  /// The opposite of [#toString], for an object.
  ///
  /// @throws IllegalArgumentException if it is not `/account/container/object`
  public static ObjectPath parseObject(String text) {
    String[] names = text.split("/", 4);
    if (names.length != 4 || !names[0].isEmpty()) {
      throw new IllegalArgumentException("not /account/container/object");
    }
    return object(names[1], names[2], names[3]);
  }

  private static void check(String what, String name, boolean slashAllowed) {
    if (name.isEmpty()) {
      throw new IllegalArgumentException(what + " name is empty");
    }
    if (!slashAllowed && name.indexOf('/') >= 0) {
      throw new IllegalArgumentException(what + " name holds a slash");
    }
  }

  /// The path that is hashed and shown to people: `/account[/container[/object]]`.
  @Override
  public String toString() {
    if (container == null) {
      return "/" + account;
    }
    return object == null
        ? "/" + account + "/" + container
        : "/" + account + "/" + container + "/" + object;
  }
}
