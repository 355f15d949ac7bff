package org.martlet.storageservice.copy;

/// How a version of the source compares with what is here.
///
/// @param detail a sentence for the operator; may be empty
public record Comparison(Kind kind, String detail) {
  public enum Kind {
    /// It is here, or no longer at the source.
    EQUAL,
    /// A client has replaced, changed or removed it here. That is no fault.
    CHANGED_HERE,
    /// Swift lists it, but answers 404. That is usual after an expiry.
    UNSERVED,
    MISSING,
    DIFFERENT
  }
}
