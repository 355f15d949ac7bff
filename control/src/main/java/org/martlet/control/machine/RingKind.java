package org.martlet.control.machine;

import java.util.Locale;

/// The three rings that every cluster has.
public enum RingKind {
  OBJECT,
  CONTAINER,
  ACCOUNT;

  /// The name of its files, without their endings.
  public String ringName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
