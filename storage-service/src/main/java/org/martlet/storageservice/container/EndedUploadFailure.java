package org.martlet.storageservice.container;

/// A multipart upload has ended, or its object was deleted, while a request was about to use its
/// parts. Nothing was stored. A repeated request finds the new state.
public final class EndedUploadFailure extends Failure {
  private static final long serialVersionUID = 1;

  public EndedUploadFailure() {
    super(Kind.UNAVAILABLE, "The upload of these parts has ended.");
  }
}
