package org.martlet.control.operator;

/// A problem that the user can fix. It is printed as one line or a list, without a stack trace;
/// exit code 1.
public final class UserMistake extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UserMistake(String message) {
    super(message);
  }

  public UserMistake(String message, Throwable cause) {
    super(message, cause);
  }
}
