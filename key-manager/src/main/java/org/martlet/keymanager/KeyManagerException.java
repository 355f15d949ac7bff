package org.martlet.keymanager;

/// A key manager has not done what it was asked. The message is for operators, and has no secret.
public final class KeyManagerException extends Exception {

  /// Why it failed.
  public enum Kind {
    /// The manager is away, sealed or overloaded. A later call may succeed.
    UNAVAILABLE,
    /// The manager does not accept the proxy's credentials, or denies the use of the key.
    DENIED,
    /// The manager does not have the key or its version, or the key does not open the text.
    NO_KEY
  }

  private final Kind kind;

  public KeyManagerException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
