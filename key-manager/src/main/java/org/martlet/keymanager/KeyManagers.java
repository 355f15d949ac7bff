package org.martlet.keymanager;

import java.time.InstantSource;

/// Makes the client of a key manager.
public final class KeyManagers {
  private KeyManagers() {}

  /// Waits for neither a file nor a server, so a proxy starts while its manager is away.
  ///
  /// @param name the manager's name in the configuration, for messages
  public static KeyManager open(String name, KeyManagerConfig config, InstantSource clock) {
    KeyManager manager =
        switch (config) {
          case KeyManagerConfig.File file -> new FileManager(file.path());
          case VaultConfig vault -> new VaultManager(name, vault, clock);
          case BarbicanConfig barbican -> new FetchingManager(new BarbicanKeys(barbican, clock));
          case KmipConfig kmip -> new FetchingManager(new KmipKeys(kmip, clock));
        };
    return new BoundedManager(name, config, manager);
  }
}
