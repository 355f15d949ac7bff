package org.martlet.storageservice.container;

/// The bytes of an imported version cannot be read for a comparison. That may pass.
public final class UnreadCopyFailure extends Failure {
  private static final long serialVersionUID = 1;

  public UnreadCopyFailure(Exception reason) {
    super(Kind.UNAVAILABLE, "Its bytes cannot be read here: " + reason.getMessage());
  }
}
