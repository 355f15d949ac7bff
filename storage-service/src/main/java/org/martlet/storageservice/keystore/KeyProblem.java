package org.martlet.storageservice.keystore;

import org.martlet.storageservice.container.KeyFailure;

/// A key cannot be used or changed. The message is for operators, and has no secret.
public final class KeyProblem extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean isLost;

  private KeyProblem(boolean isLost, String message) {
    super(message, null, false, false);
    this.isLost = isLost;
  }

  /// A key is not where it should be.
  static KeyProblem lost(String message) {
    return new KeyProblem(true, message);
  }

  /// Nothing suggests that a key is lost.
  static KeyProblem refused(String message) {
    return new KeyProblem(false, message);
  }

  boolean isLost() {
    return isLost;
  }

  public String text() {
    return String.valueOf(getMessage());
  }

  KeyFailure forClients() {
    return new KeyFailure(isLost ? KeyFailure.Reason.LOST : KeyFailure.Reason.UNAVAILABLE, this);
  }
}
