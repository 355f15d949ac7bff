package org.martlet.proxyserver.s3.sign;

import org.martlet.storageservice.policy.Principal;

/// A key pair and its user.
///
/// @param accessKeyId the id that requests name
/// @param secret the key that signs them
/// @param principal the sender of requests that it signs
/// @param account the account with the user's buckets, e.g. `AUTH_test`
/// @param used records that a signature was right
/// @param administers whether it is an admin key
public record Credential(
    String accessKeyId,
    String secret,
    Principal principal,
    String account,
    Runnable used,
    boolean administers) {
  public Credential {
    if (accessKeyId.isEmpty() || secret.isEmpty() || account.isEmpty()) {
      throw new IllegalArgumentException("a key pair has no id, no secret or no account");
    }
  }

  /// A key that does not administer.
  public Credential(
      String accessKeyId, String secret, Principal principal, String account, Runnable used) {
    this(accessKeyId, secret, principal, account, used, false);
  }

  /// Leaves out the secret.
  @Override
  public String toString() {
    return accessKeyId + " of " + account;
  }
}
