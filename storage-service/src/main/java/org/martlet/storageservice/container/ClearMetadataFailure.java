package org.martlet.storageservice.container;

/// The devices have refused clear metadata, because the object's body is encrypted.
public final class ClearMetadataFailure extends Failure {
  private static final long serialVersionUID = 1;

  ClearMetadataFailure() {
    super(Kind.UNAVAILABLE, "The object was encrypted during the request. Try again.");
  }
}
