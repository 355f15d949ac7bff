package org.martlet.control.audit;

import org.martlet.common.http.PercentCoding;

/// The name that a command gives to servers for their audit logs. The cluster's secret is the same
/// for all operators, so servers cannot check it.
public final class OperatorName {
  public static final String HEADER = "From";

  private OperatorName() {}

  /// The system's user, or the one who has called `sudo`.
  public static String own() {
    return PercentCoding.encode(
        System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name", "")));
  }
}
