package org.martlet.objectserver.store;

import java.io.IOException;

/// What the opening of a device is busy with, for operators; and the way to end it early.
///
/// Threads: any; never blocks.
public final class OpeningProgress {
  private volatile String text = "opening its index";
  private volatile boolean isCancelled;

  /// For example `rebuilding its index: 5 of 20 volumes`.
  public String text() {
    return text;
  }

  /// Lets the opening fail at its next step. The next opening repeats the work.
  public void cancel() {
    isCancelled = true;
  }

  /// @throws IOException if the opening was cancelled
  public void at(String step) throws IOException {
    if (isCancelled) {
      throw new IOException("the server stopped while it was " + text);
    }
    text = step;
  }

  /// The same for a step with a known amount of work.
  public void at(String step, long done, long total, String unit) throws IOException {
    at(step + ": " + done + " of " + total + " " + unit);
  }
}
