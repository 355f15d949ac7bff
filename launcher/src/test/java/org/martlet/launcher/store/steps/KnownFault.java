package org.martlet.launcher.store.steps;

/// The only faults from which the steps keep away. Each goes when the product is mended.
enum KnownFault {
  /// A mirror does not always pass on which version is current.
  MIRRORED_CHOICE
}
