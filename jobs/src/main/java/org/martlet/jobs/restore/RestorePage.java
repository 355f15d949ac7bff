package org.martlet.jobs.restore;

import java.util.List;
import java.util.Optional;

/// The steps for a range of names.
///
/// @param examined how many names the range has
/// @param next where the following page begins; empty after the last one
public record RestorePage(List<RestoreStep> steps, long examined, Optional<String> next) {

  static final int MAX_STEPS = 200;
  static final RestorePage END = new RestorePage(List.of(), 0, Optional.empty());

  RestorePage with(List<RestoreStep> others) {
    return new RestorePage(others, examined, next);
  }
}
