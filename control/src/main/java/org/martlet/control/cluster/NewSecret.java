package org.martlet.control.cluster;

import java.security.SecureRandom;
import java.util.Base64;

/// Makes secrets for a new cluster.
public final class NewSecret {
  private static final int BYTES = 32;

  private NewSecret() {}

  /// A text that needs no escapes in TOML, URLs or a shell.
  public static String random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
