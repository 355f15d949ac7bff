package org.martlet.control.rotation;

import java.time.Instant;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;

/// What a machine is told to do with its secrets. Each step can be repeated.
///
/// @param secret the cluster's new secret, or the key of its new authority
/// @param sealingKey empty unless it changes with the secret
/// @param certificates of the new authority, as PEM
/// @param until when the old secret ends
record RotationStep(
    Act act,
    @OrEmpty String secret,
    @OrEmpty String sealingKey,
    @OrEmpty String certificates,
    Optional<Instant> until) {
  enum Act {
    /// Changes nothing.
    TELL,
    ACCEPT_SECRET,
    USE_SECRET,
    END_OLD_SECRET,
    TRUST_AUTHORITY,
    USE_AUTHORITY,
    END_OLD_AUTHORITY
  }

  static final RotationStep TELL = ofSecrets(Act.TELL, "", "");

  static RotationStep ofSecrets(Act act, String secret, String sealingKey) {
    return new RotationStep(act, secret, sealingKey, "", Optional.empty());
  }

  /// A machine's answer to every step.
  ///
  /// @param secret a digest of the one with which it signs
  /// @param obstacle why no step can change its secrets
  record State(String secret, Optional<String> obstacle) {}

  @Override
  public String toString() {
    return act.name();
  }
}
