package org.martlet.control.machine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.keymanager.KeyManagerConfig;
import org.martlet.storageservice.scope.EncryptionConfig;

/// What commands tell an operator about a key file.
public final class KeyFileAdvice {
  private KeyFileAdvice() {}

  /// The file that has the cluster's master key; empty if no file has it.
  public static Optional<Path> fileOf(EncryptionConfig config) {
    return config.managers().get(config.key().manager()) instanceof KeyManagerConfig.File file
        ? Optional.of(
            Path.of(DirectoryLink.resolvedIn(file.path().toAbsolutePath().normalize().toString())))
        : Optional.empty();
  }

  /// @param disks where the objects are
  public static String about(Path file, List<Path> disks) {
    if (!Files.exists(file)) {
      return file + " (MISSING: restore it, to read and write encrypted objects)";
    }
    return file
        + ": copy it to a safe place, since encrypted objects are lost without it"
        + (disks.stream().anyMatch(file::startsWith)
            ? ". It is on the disks, so whoever gets one can read them: see docs/run/serve.md"
            : "");
  }
}
