package org.martlet.storageservice.mirror;

/// How the sending of a [Subject] has ended. To send it again would change nothing.
///
/// @param bytes of the body, if that has travelled
/// @param reason of a refusal: a sentence for the operator
public record Sent(Kind kind, long bytes, String reason) {
  public static final Sent NOTHING = new Sent(Kind.NOTHING, 0, "");

  public enum Kind {
    /// The destination has it already, or no rule wants it there.
    NOTHING,
    CHANGED,
    /// It cannot arrive until somebody changes something. It holds no other subject up.
    REFUSED
  }

  public static Sent changed(long bytes) {
    return new Sent(Kind.CHANGED, bytes, "");
  }

  public static Sent refused(String reason) {
    return new Sent(Kind.REFUSED, 0, reason);
  }
}
