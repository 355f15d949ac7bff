package org.martlet.proxyserver.s3.sign;

import java.util.Optional;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Senders;

/// One key pair: that of Amazon's examples unless told otherwise.
record KnownCredentials(String accessKeyId, String secret) implements Credentials {
  static final KnownCredentials AMAZONS =
      new KnownCredentials("AKIAIOSFODNN7EXAMPLE", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY");

  @Override
  public Optional<Credential> find(String id, String token) {
    Principal identity = Senders.owner("test:tester");
    return id.equals(accessKeyId) && token.isEmpty()
        ? Optional.of(new Credential(id, secret, identity, "AUTH_test", () -> {}))
        : Optional.empty();
  }
}
