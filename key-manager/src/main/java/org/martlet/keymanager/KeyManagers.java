package org.martlet.keymanager;

import java.time.InstantSource;
import org.martlet.identity.ProviderLink;

/// Makes the client of a key manager.
public final class KeyManagers {
  private KeyManagers() {}

  /// Neither reads a file nor connects, so a proxy starts while its manager is away.
  ///
  /// @param name the manager's name in the configuration, for messages
  public static KeyManager open(String name, KeyManagerConfig config, InstantSource clock) {
    return switch (config) {
      case KeyManagerConfig.File file ->
          new BoundedManager(
              name, config, new FileManager(file.path()), ProviderLink.DEFAULT.timeout());
    };
  }
}
