package org.martlet.proxyserver.admin;

/// No parameters, or no body.
public record None() {
  public static final None NONE = new None();
}
