package org.martlet.storageservice.container;

/// A part of a multipart object is gone. Its kind tells jobs that waiting does not help. But no
/// client can cause it, so the APIs respond with a server error.
public final class LostPartFailure extends Failure {
  private static final long serialVersionUID = 1;

  public LostPartFailure() {
    super(Kind.CONFLICT, "A part of this object is lost. Tell the cluster's operator.");
  }

  public Failure asServerError() {
    return new Failure(Kind.UNAVAILABLE, String.valueOf(text()));
  }
}
