package org.martlet.clusterclient.object;

/// The primaries of an object have not confirmed a change. It has no stack trace: it is no bug.
public final class Refusal extends Exception {
  private static final long serialVersionUID = 1;

  private final Reason reason;

  /// Why a change was not confirmed.
  public enum Reason {
    /// A retention or a legal hold forbids it.
    LOCKED,
    /// There is no such version.
    MISSING,
    /// Somebody else changed the object first, and this change will never appear.
    RIVAL,
    /// Too few primaries agreed. The change may still appear, and may be sent again.
    UNAVAILABLE,
    /// Too many primaries have no room for it. The change may still appear.
    FULL
  }

  public Refusal(Reason reason) {
    this(reason, reason.name());
  }

  private Refusal(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  /// @param step what has failed, for the log
  public static Refusal unavailable(String step) {
    return new Refusal(Reason.UNAVAILABLE, step);
  }

  public Reason reason() {
    return reason;
  }
}
