package org.martlet.proxyserver.s3.sign;

import java.util.List;
import java.util.Optional;

/// Further requirements for valid signatures.
///
/// @param region the only region that is accepted; without it, any is, since clients use one from
///     their settings or guess
/// @param publicHosts the names by which clients reach this service, if a proxy in front replaces
///     the `Host` that they signed; with the port, unless it is the scheme's default
public record SignatureRules(Optional<String> region, List<String> publicHosts) {
  public static final int MAX_HOSTS = 8;

  public SignatureRules {
    publicHosts = List.copyOf(publicHosts);
    if (publicHosts.size() > MAX_HOSTS) {
      throw new IllegalArgumentException("there are more than " + MAX_HOSTS + " public hosts");
    }
  }

  /// Accepts any region, and only the `Host` that was received.
  public static SignatureRules usual() {
    return new SignatureRules(Optional.empty(), List.of());
  }
}
