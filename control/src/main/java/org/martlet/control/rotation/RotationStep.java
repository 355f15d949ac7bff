package org.martlet.control.rotation;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.json.OrEmpty;

/// What a machine is told to do with its secrets. Each step can be repeated.
///
/// @param secret the cluster's new secret, or the key of its new authority
/// @param sealingKey empty unless it changes with the secret
/// @param certificates of the new authority, as PEM
/// @param until when the old secret ends
/// @param seen the machine's [State#files] after the step before. It takes no step if they differ
record RotationStep(
    Act act,
    @OrEmpty String secret,
    @OrEmpty String sealingKey,
    @OrEmpty String certificates,
    Optional<Instant> until,
    @OrEmpty String seen) {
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
    return new RotationStep(act, secret, sealingKey, "", Optional.empty(), "");
  }

  RotationStep after(State state) {
    return new RotationStep(act, secret, sealingKey, certificates, until, state.files());
  }

  enum Part {
    SECRET,
    SEALING_KEY,
    AUTHORITY
  }

  /// A machine's answer to every step.
  ///
  /// @param secret a digest of the one with which it signs
  /// @param authority a digest of its authority's key
  /// @param files a digest of all that steps change
  /// @param unfinished what it uses the new one of, without having been told to end the old one
  /// @param obstacle why no step can change its secrets
  record State(
      String secret,
      String authority,
      String files,
      Set<Part> unfinished,
      Optional<String> obstacle) {}

  @Override
  public String toString() {
    return act.name();
  }
}
