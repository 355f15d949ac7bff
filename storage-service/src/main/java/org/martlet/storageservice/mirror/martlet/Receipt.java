package org.martlet.storageservice.mirror.martlet;

/// The destination's answer to a [Message].
///
/// @param text a reason, or the value that the kind or the message names
record Receipt(Kind kind, String text) {
  static final Receipt SAME = new Receipt(Kind.SAME, "");
  static final Receipt CHANGED = new Receipt(Kind.CHANGED, "");

  enum Kind {
    SAME,
    /// It has changed something; for a comparison, it would.
    CHANGED,
    /// It has a later state, or keeps a stronger lock.
    AHEAD,
    /// It has no such record, and none is created.
    ABSENT,
    NEEDS_BODY,
    /// The delete marker stays for now: it hides the version with this id.
    HIDES,
    /// It has the body, and refuses some of the state.
    PARTLY,
    REFUSED,
    /// Another attempt may succeed.
    LATER
  }

  static Receipt of(String value) {
    return new Receipt(Kind.CHANGED, value);
  }
}
