package org.martlet.storageservice.container;

/// A write has lost against the deletion of its container. The name may have a new one by now.
public final class DeletedContainerFailure extends Failure {
  private static final long serialVersionUID = 1;

  public DeletedContainerFailure() {
    super(Plain.MISSING);
  }
}
