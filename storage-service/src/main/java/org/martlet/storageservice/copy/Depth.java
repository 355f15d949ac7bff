package org.martlet.storageservice.copy;

/// How much a comparison looks at.
public sealed interface Depth permits Depth.Fixed, ByteSample {
  enum Fixed implements Depth {
    /// The version alone, for a copy that is under way: its segments may come later.
    RECORD,
    /// Also what a client gets of it, with every byte.
    ALL_BYTES
  }
}
