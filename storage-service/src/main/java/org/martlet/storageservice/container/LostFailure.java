package org.martlet.storageservice.container;

import org.martlet.common.model.ObjectPath;

/// An object, or a part of one, is lost. Its kind tells jobs that waiting does not help. But no
/// client can cause it, so the APIs respond with a server error.
public final class LostFailure extends Failure {
  private static final long serialVersionUID = 1;

  private LostFailure(Kind kind, String what) {
    super(kind, what + " Tell the cluster's operator.");
  }

  public static LostFailure ofObject() {
    return new LostFailure(Kind.CONFLICT, "This object is damaged, and has no sound replica.");
  }

  public static LostFailure ofPart() {
    return new LostFailure(Kind.CONFLICT, "A part of this object is lost.");
  }

  /// For a user, a key or the like. An operator can replace it, so jobs wait.
  public static LostFailure ofOwnObject() {
    return new LostFailure(
        Kind.UNAVAILABLE, "One of the cluster's own objects is damaged, and has no sound replica.");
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
