package org.martlet.keymanager;

import java.nio.file.Path;
import java.time.Duration;
import org.martlet.common.config.ConfigTable;
import org.martlet.identity.ProviderLink;

/// Where a key manager is, and how to log in there: a table `[encryption.managers.NAME]`.
public sealed interface KeyManagerConfig
    permits KeyManagerConfig.File, VaultConfig, BarbicanConfig, KmipConfig {

  /// The longest time for a call, with its log-in and its retries.
  Duration timeout();

  /// @throws IllegalArgumentException if this kind of manager cannot have a key of this name
  void checkKeyName(String key);

  static KeyManagerConfig read(ConfigTable table) {
    return switch (table.requiredText("type")) {
      case "file" -> new File(table.requiredPathFromFile("path"));
      case "vault" -> VaultConfig.read(table);
      case "barbican" -> BarbicanConfig.read(table);
      case "kmip" -> KmipConfig.read(table);
      default -> {
        // Without a type, nobody can tell which of the other keys are unknown.
        table.shared();
        throw new IllegalArgumentException(
            "type must be \"file\", \"vault\" (also for OpenBao), \"barbican\" or \"kmip\"");
      }
    };
  }

  /// A [KeyFile].
  record File(Path path) implements KeyManagerConfig {
    @Override
    public Duration timeout() {
      return ProviderLink.DEFAULT.timeout();
    }

    @Override
    public void checkKeyName(String key) {
      KeyFileText.checkName(key);
    }
  }
}
