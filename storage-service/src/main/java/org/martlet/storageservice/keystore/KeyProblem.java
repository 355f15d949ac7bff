package org.martlet.storageservice.keystore;

import org.martlet.storageservice.container.KeyFailure;

/// A key cannot be used or changed. The message is for operators, and has no secret.
public final class KeyProblem extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean isLost;
  private final KeyFailure.Reason reason;

  private KeyProblem(boolean isLost, KeyFailure.Reason reason, String message) {
    super(message, null, false, false);
    this.isLost = isLost;
    this.reason = reason;
  }

  /// A key is not where it should be.
  static KeyProblem lost(String message) {
    return new KeyProblem(true, KeyFailure.Reason.LOST, message);
  }

  /// The disks have lost a key. Nobody has destroyed it on purpose, so clients get a server error.
  static KeyProblem rotten(String message) {
    return new KeyProblem(true, KeyFailure.Reason.UNAVAILABLE, message);
  }

  /// Nothing suggests that a key is lost.
  static KeyProblem refused(String message) {
    return new KeyProblem(false, KeyFailure.Reason.UNAVAILABLE, message);
  }

  boolean isLost() {
    return isLost;
  }

  public String text() {
    return String.valueOf(getMessage());
  }

  KeyFailure forClients() {
    return new KeyFailure(reason, this);
  }
}
