package org.martlet.jobs.restore;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/// What a user has asked for.
///
/// @param to for an undo, the beginning of the restore that it undoes
/// @param undoes the number of that restore
public record RestoreOrder(
    Instant to,
    String prefix,
    Optional<Integer> undoes,
    String user,
    Reach reach,
    boolean pausesLifecycle) {

  /// Where restored symlinks and manifests may lead: the user can read all of that.
  public enum Reach {
    PREFIX,
    ACCOUNT,
    CLUSTER;

    @JsonValue
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
