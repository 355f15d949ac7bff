package org.martlet.storageservice.container;

import org.martlet.common.model.ObjectPath;

/// An object, or a part of one, is lost. Its kind tells jobs that waiting does not help. But no
/// client can cause it, so the APIs respond with a server error.
public final class LostFailure extends Failure {
  private static final long serialVersionUID = 1;

  private LostFailure(String what) {
    super(Kind.CONFLICT, what + " Tell the cluster's operator.");
  }

  public static LostFailure ofObject() {
    return new LostFailure("This object is damaged, and has no sound replica.");
  }

  public static LostFailure ofPart() {
    return new LostFailure("A part of this object is lost.");
  }

  /// Stays a loss, wherever a link has led.
  @Override
  public Failure at(ObjectPath path) {
    return this;
  }

  public Failure asServerError() {
    return new Failure(Kind.UNAVAILABLE, String.valueOf(text()));
  }
}
