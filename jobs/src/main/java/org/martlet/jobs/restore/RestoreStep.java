package org.martlet.jobs.restore;

import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.base.Ascii;
import java.util.Locale;
import java.util.Optional;
import org.martlet.common.protocol.VersionId;

/// What a restore does to one name.
///
/// @param from the id of the current version before it; empty for no object
/// @param to the same afterwards, unless the name is left as it is
/// @param reason of a failure; otherwise empty
public record RestoreStep(String name, Outcome outcome, String from, String to, String reason) {

  private static final int MAX_REASON = 300;

  public enum Outcome {
    /// Another version becomes current.
    REVERTED,
    UNDELETED,
    /// It gets a delete marker.
    HIDDEN,
    /// The wanted version was removed.
    GONE,
    /// A client has changed the name meanwhile.
    CHANGED,
    FAILED;

    public boolean isLeft() {
      return this == GONE || this == CHANGED || this == FAILED;
    }

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static RestoreStep of(String name, String from, String to) {
    Outcome shown = from.isEmpty() ? Outcome.UNDELETED : Outcome.REVERTED;
    return new RestoreStep(name, to.isEmpty() ? Outcome.HIDDEN : shown, from, to, "");
  }

  RestoreStep left(Outcome why) {
    return new RestoreStep(name, why, from, to, "");
  }

  RestoreStep failed(String why) {
    return new RestoreStep(name, Outcome.FAILED, from, to, Ascii.truncate(why, MAX_REASON, "…"));
  }

  /// A write that has failed may be stored all the same.
  boolean mayHaveChanged() {
    return !outcome.isLeft() || outcome == Outcome.FAILED;
  }

  Optional<VersionId> wanted() {
    return to.isEmpty() ? Optional.empty() : Optional.of(VersionId.parse(to));
  }
}
