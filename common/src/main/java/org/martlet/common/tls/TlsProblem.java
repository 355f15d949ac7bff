package org.martlet.common.tls;

import java.io.IOException;
import java.nio.file.Path;

/// A certificate, a key or a list of authorities cannot be used. The message is for the operator:
/// it names the file, the problem and the remedy.
public final class TlsProblem extends IOException {
  private static final long serialVersionUID = 1;

  public TlsProblem(Path file, String fault) {
    super(file + ": " + fault);
  }

  public TlsProblem(Path file, String fault, Throwable cause) {
    super(file + ": " + fault, cause);
  }
}
