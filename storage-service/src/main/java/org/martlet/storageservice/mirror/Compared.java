package org.martlet.storageservice.mirror;

/// How a [Subject] compares with what the destination has.
///
/// @param detail a sentence for the operator; may be empty
public record Compared(Kind kind, String detail) {
  public static final Compared EQUAL = new Compared(Kind.EQUAL, "");

  public enum Kind {
    EQUAL,
    /// The destination has removed it, or has a later state. Sending changes nothing.
    CHANGED_THERE,
    /// It differs, as the rules or the destination's settings ask.
    LEFT_OUT,
    MISSING,
    DIFFERENT
  }
}
