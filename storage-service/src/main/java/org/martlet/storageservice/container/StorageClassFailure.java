package org.martlet.storageservice.container;

/// A request names a storage class that neither this cluster nor Amazon has.
public final class StorageClassFailure extends Failure {
  private static final long serialVersionUID = 1;

  private final String requested;

  /// @param offer a sentence that names the cluster's classes
  public StorageClassFailure(String requested, String offer) {
    super(Kind.INVALID, "The storage class you specified is not valid. " + offer);
    this.requested = requested;
  }

  public String requested() {
    return requested;
  }
}
