package org.martlet.remote.s3;

/// One object cannot be sent until somebody changes something, but others can. The message is for
/// operators.
public final class ObjectRefusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ObjectRefusal(String message) {
    super(message);
  }
}
