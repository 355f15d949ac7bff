package org.martlet.storageservice.container;

/// The first segment of a large object is gone, has changed, or the caller may not read it.
public final class SegmentFailure extends Failure {
  private static final long serialVersionUID = 1;

  public SegmentFailure() {
    super(Plain.CONFLICT);
  }
}
