package org.martlet.storageservice.container;

/// A body cannot be stored in fragments now. Nothing was written.
public final class FragmentsAway extends Failure {
  private static final long serialVersionUID = 1;

  public FragmentsAway(String why) {
    super(Kind.UNAVAILABLE, why);
  }
}
