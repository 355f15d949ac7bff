package org.martlet.remote;

import org.jspecify.annotations.Nullable;

/// Why a source did not give what it was asked for. The message is for operators, and has no
/// secret.
public final class SourceFault extends Exception {
  private static final long serialVersionUID = 1;

  public enum Kind {
    /// The bucket exists, and the name or version does not, or is a delete marker.
    NO_SUCH_KEY,
    /// The bucket, or Swift's account, does not exist.
    NO_SUCH_BUCKET,
    /// The object is no longer the one that the request was pinned to.
    CHANGED,
    /// The object exists, but needs its client's key (SSE-C) or is archived.
    UNREADABLE,
    /// The source refuses the credentials or the request. Repeating it does not help.
    REFUSED,
    /// The source responds, but with something else than its API allows. Waiting rarely helps.
    NOT_UNDERSTOOD,
    /// The source fails or throttles. Nothing is known; try again later.
    UNAVAILABLE
  }

  private final Kind kind;
  private final boolean isRejection;

  public SourceFault(Kind kind, String message) {
    this(kind, message, null);
  }

  public SourceFault(Kind kind, String message, @Nullable Throwable cause) {
    this(kind, message, cause, kind == Kind.NOT_UNDERSTOOD);
  }

  private SourceFault(Kind kind, String message, @Nullable Throwable cause, boolean isRejection) {
    super(message, cause);
    this.kind = kind;
    this.isRejection = isRejection;
  }

  public SourceFault asRejection() {
    return new SourceFault(kind, String.valueOf(getMessage()), getCause(), true);
  }

  /// Whether the store has answered, and has not asked for patience. If it serves other requests
  /// meanwhile, the fault lies with this one.
  public boolean isRejection() {
    return isRejection;
  }

  public Kind kind() {
    return kind;
  }
}
