package org.martlet.common.protocol;

/// What a device of listings tells the server that rebuilds lost ones.
///
/// - Source: `docs/adr/0074-listings-are-rebuilt.md`.
///
/// @param loss empty unless its listings wait for that; new with each opening of the device
/// @param filling whether it may lack rows for another reason
/// @param lastPass in seconds since the epoch; 0 if unknown
public record RebuildState(String loss, boolean filling, long lastPass) {
  public static final String PATH = "/replication/rebuild";

  public boolean isLost() {
    return !loss.isEmpty();
  }
}
