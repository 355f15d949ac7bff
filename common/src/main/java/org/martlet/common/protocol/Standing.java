package org.martlet.common.protocol;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;

/// Whether a device's answer about a name counts towards a majority.
///
/// - Source: `docs/adr/0025-majorities.md`.
public enum Standing {
  /// It has all that it has ever acknowledged.
  VOTER,

  /// It is new or has found damage, so it may lack what its place in the ring has acknowledged.
  FILLING,

  /// A ring whose data is still moving made it a primary. It counts only together with the
  /// primaries of the ring before.
  NEWCOMER,

  /// It is no primary any more, and has given away all that it had.
  LEFT;

  /// What an answer says. A word that is not known here gives no vote.
  public static Standing of(Headers answer) {
    @Nullable String word = answer.get(BackendHeaders.STANDING);
    if (word == null) {
      return VOTER;
    }
    for (Standing standing : values()) {
      if (standing.name().equalsIgnoreCase(word)) {
        return standing;
      }
    }
    return FILLING;
  }

  public void write(Headers answer) {
    if (this != VOTER) {
      answer.set(BackendHeaders.STANDING, name().toLowerCase(Locale.ROOT));
    }
  }
}
