package org.martlet.launcher.store.steps;

/// A step cannot be taken in the present state, as when shrinking has removed one before it.
final class Skipped extends RuntimeException {
  private Skipped() {
    super(null, null, false, false);
  }

  static void unless(boolean isPossible) {
    if (!isPossible) {
      throw new Skipped();
    }
  }
}
