package org.martlet.launcher.store.steps;

/// The only faults from which the steps keep away. Each goes when the product is mended.
enum KnownFault {
  /// A lost disk with the only replica looks as if nothing had been written, and the model knows
  /// no lost versions. `LostObjectsIT` has the damage of last replicas.
  LAST_COPY,
  /// A mirror does not always pass on which version is current.
  MIRRORED_CHOICE;

  boolean isOpen() {
    return true;
  }
}
