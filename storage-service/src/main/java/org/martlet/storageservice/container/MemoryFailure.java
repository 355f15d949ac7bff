package org.martlet.storageservice.container;

/// A request needs more than its sender's share of [SharedMemory]. It succeeds once others of the
/// sender's have ended.
public final class MemoryFailure extends Failure {
  private static final long serialVersionUID = 1;

  /// @param text for the client
  public MemoryFailure(String text) {
    super(Kind.UNAVAILABLE, text);
  }
}
