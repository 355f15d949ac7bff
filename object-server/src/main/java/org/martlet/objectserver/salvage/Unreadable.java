package org.martlet.objectserver.salvage;

import java.io.IOException;

/// An object cannot be read from the given disks. Others may be.
public final class Unreadable extends IOException {
  private static final long serialVersionUID = 1;

  public Unreadable(String why) {
    super(why);
  }

  public Unreadable(String why, Throwable cause) {
    super(why, cause);
  }
}
