package org.martlet.launcher.store.model;

import java.util.Arrays;

/// The store has broken a promise of the manual.
public final class Violation extends AssertionError {
  private final String promise;

  /// @param promise the same for all failures of one kind
  public Violation(String promise, Object details) {
    super(promise + ": " + details);
    this.promise = promise;
  }

  public static void unless(boolean isKept, String promise, Object... details) {
    if (!isKept) {
      throw new Violation(promise, Arrays.toString(details));
    }
  }

  public String promise() {
    return promise;
  }
}
