package org.martlet.clusterclient.backend;

import org.martlet.common.http.Headers;

/// The state of an account or a container, in the form of a response to HEAD.
///
/// @param status 2xx if it exists, 404 or 410 if not; any other if nobody can tell
/// @param headers its metadata, clocks and counts; must not be changed
public record Settings(int status, Headers headers, Basis basis) {
  /// Which replicas the state comes from.
  public enum Basis {
    /// A majority of the primaries: it includes every acknowledged change.
    MAJORITY,
    /// The same, but too few replicas have granted a lease on it: it must not be cached.
    UNLEASED,
    /// Too few primaries have answered: it may lack changes.
    MINORITY,
    /// Too few primaries have answered, and the policy allows no guess. The status is 503.
    REFUSED
  }

  /// Whether it includes every acknowledged change.
  public boolean isConfirmed() {
    return basis == Basis.MAJORITY || basis == Basis.UNLEASED;
  }

  public Settings on(Basis other) {
    return new Settings(status, headers, other);
  }

  public boolean exists() {
    return status / 100 == 2;
  }

  public boolean isMissing() {
    return status == 404 || status == 410;
  }
}
