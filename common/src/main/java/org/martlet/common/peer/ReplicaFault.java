package org.martlet.common.peer;

/// A device did not answer, or its answer is unusable. The request may have been carried out.
public final class ReplicaFault extends Exception {
  private static final long serialVersionUID = 1;

  /// What kind of fault it is.
  public enum Kind {
    /// Its server cannot be reached, or does not answer in time.
    UNREACHABLE,
    /// It cannot answer now: it is busy (503), it is unusable (507), or another machine has its
    /// address (421).
    UNAVAILABLE,
    /// It works, but has no room for what it was sent.
    FULL,

    /// It refuses the request, or its answer is invalid.
    PROTOCOL,
    /// This side is stopping; the device is not to blame.
    STOPPED
  }

  private final Kind kind;

  public ReplicaFault(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public ReplicaFault(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /// Keeps the thread interrupted.
  public static ReplicaFault stopped(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new ReplicaFault(Kind.STOPPED, "interrupted while waiting", e);
  }

  public Kind kind() {
    return kind;
  }

  /// Whether a status says that the device is [Kind#UNAVAILABLE].
  public static boolean meansUnavailable(int status) {
    return status == 503 || status == 507 || status == 421;
  }

  /// Whether another request to the same device would fail in the same way.
  public boolean isOfDevice() {
    return kind == Kind.UNREACHABLE || kind == Kind.UNAVAILABLE;
  }
}
