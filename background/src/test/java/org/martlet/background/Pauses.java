package org.martlet.background;

/// What an operator does to a service.
public final class Pauses {
  private Pauses() {}

  /// Pauses it, and resumes it after a change.
  public static void during(Service service, Runnable change) {
    service.gate().close();
    change.run();
    service.gate().open();
  }
}
