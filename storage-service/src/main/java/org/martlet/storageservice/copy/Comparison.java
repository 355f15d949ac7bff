package org.martlet.storageservice.copy;

import com.google.common.collect.Comparators;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.remote.SourceFault;

/// How a version of the source compares with what is here.
///
/// @param detail a sentence for the operator; may be empty
/// @param notes sentences about what could not be compared, or cannot be equal
public record Comparison(Kind kind, String detail, ContentCounts content, List<String> notes) {
  static final Comparison EQUAL = new Comparison(Kind.EQUAL, "");
  static final Comparison CHANGED_HERE = new Comparison(Kind.CHANGED_HERE, "");

  /// The gravest last.
  public enum Kind {
    /// It is here, or no longer at the source.
    EQUAL,
    /// It has arrived, but something of it cannot be kept here.
    ALTERED,
    /// A client has replaced, changed or removed it here. That is no fault.
    CHANGED_HERE,
    /// A change by a client here hides a write at the source that it has not seen.
    CONFLICT,
    /// Swift lists it, but answers 404, as after an expiry; or it has lost a segment.
    UNSERVED,
    MISSING,
    DIFFERENT
  }

  public Comparison(Kind kind, String detail) {
    this(kind, detail, ContentCounts.ZERO, List.of());
  }

  Comparison with(ContentCounts more) {
    return new Comparison(kind, detail, content.plus(more), notes);
  }

  Comparison noting(String note) {
    return new Comparison(
        kind, detail, content, Stream.concat(notes.stream(), Stream.of(note)).toList());
  }

  interface Step {
    Comparison run() throws SourceFault, InterruptedException;
  }

  /// Goes on with another step, unless there is a fault already. The graver result counts.
  Comparison then(Step step) throws SourceFault, InterruptedException {
    if (kind.compareTo(Kind.UNSERVED) >= 0) {
      return this;
    }
    Comparison next = step.run();
    return new Comparison(
        Comparators.max(kind, next.kind),
        (next.kind.compareTo(kind) > 0 ? next.detail + " " + detail : detail + " " + next.detail)
            .strip(),
        content.plus(next.content),
        Stream.concat(notes.stream(), next.notes.stream()).toList());
  }
}
