package org.martlet.storageservice.container;

import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;

/// The scope key that an operation needs cannot be used. Clients learn only the reason: the log
/// names the key manager and its error.
public final class KeyFailure extends Failure {
  /// `Retry-After` for [Reason#UNAVAILABLE].
  public static final int RETRY_AFTER_SECONDS = 2;

  private static final long serialVersionUID = 1;

  /// Why there is no key.
  public enum Reason {
    /// The key manager is away, sealed or refuses the proxy, or the key's replicas do not answer.
    UNAVAILABLE(Kind.UNAVAILABLE, "The encryption key is not available at the moment. Try again."),
    /// The scope key is missing or erased, or the key manager does not have its master key.
    LOST(
        Kind.CONFLICT,
        "The encryption key is lost or was destroyed."
            + " The cluster's operator can find out more with 'martlet encryption check'."),
    /// The operator has not given the account a key with this id.
    UNKNOWN_KMS_KEY(
        Kind.INVALID,
        "The account has no KMS key with this id. The cluster's operator sets them in kms_keys."),
    /// This process has no key manager.
    NOT_CONFIGURED(
        Kind.UNAVAILABLE,
        "This needs an encryption key, but the proxy has no key manager."
            + " The cluster's operator sets one in [encryption].");

    private final Kind kind;
    private final String text;

    Reason(Kind kind, String text) {
      this.kind = kind;
      this.text = text;
    }
  }

  private final Reason reason;

  public KeyFailure(Reason reason) {
    this(reason, null);
  }

  /// @param cause only for the log
  public KeyFailure(Reason reason, @Nullable Throwable cause) {
    super(reason.kind, reason.text, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  /// Keeps the reason, wherever a link has led.
  @Override
  public Failure at(ObjectPath path) {
    return this;
  }
}
