package org.martlet.storageservice.mirror.martlet;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;

/// The destination's answer to a [Message].
///
/// @param text a reason, or the value that the kind or the message names
/// @param shown for a question about the current version, and whenever a choice may have decided
///     that
/// @param listed for [Message.Versions]
record Receipt(
    Kind kind,
    String text,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Shown> shown,
    @OrEmpty @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Listed> listed) {
  static final Receipt SAME = new Receipt(Kind.SAME, "");
  static final Receipt CHANGED = new Receipt(Kind.CHANGED, "");

  enum Kind {
    /// For a comparison, a text names what the destination does not take.
    SAME,
    /// It has changed something; for a comparison, it would.
    CHANGED,
    /// It has a later state, or keeps a stronger lock.
    AHEAD,
    /// It has no such record, and none is created. For a comparison, a text names lost content.
    ABSENT,
    NEEDS_BODY,
    /// It has the state, but has lost bytes. The text has the numbers of the first such parts, with
    /// blanks between them, or 0 for a body without parts.
    NEEDS_PIECES,
    /// The delete marker stays for now: it hides the version with this id.
    HIDES,
    /// It has the body, and refuses some of the state.
    PARTLY,
    REFUSED,
    /// Another attempt may succeed.
    LATER
  }

  /// A row in the destination's listing of versions.
  record Listed(String name, Identity version) {}

  Receipt(Kind kind, String text) {
    this(kind, text, Optional.empty(), List.of());
  }

  Receipt with(Shown current) {
    return new Receipt(kind, text, Optional.of(current), listed);
  }

  static Receipt of(String value) {
    return new Receipt(Kind.CHANGED, value);
  }
}
