package org.martlet.storageservice.scope;

/// The objects that share a scope key.
///
/// @param account empty for the whole cluster
/// @param container empty for the whole account
/// @param kmsKey the id that SSE-KMS requests name; empty for the account's own key
public record Scope(String account, String container, String kmsKey) {
  public static final Scope CLUSTER = new Scope("", "", "");

  public Scope {
    if (account.contains("/") || container.contains("/")) {
      throw new IllegalArgumentException("the name of an account or a container has no slash");
    }
  }

  /// Differs from the name of every other scope; part of stored formats.
  public String name() {
    return account + "/" + container + "/" + kmsKey;
  }

  @Override
  public String toString() {
    return (account.isEmpty() ? "the cluster" : account)
        + (container.isEmpty() ? "" : "/" + container)
        + (kmsKey.isEmpty() ? "" : " (KMS key " + kmsKey + ")");
  }
}
