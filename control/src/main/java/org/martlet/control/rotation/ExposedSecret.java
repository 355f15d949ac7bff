package org.martlet.control.rotation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.common.config.Secret;
import org.martlet.control.machine.Home;

/// Remembers that the cluster's secret has left on a dead disk, until it has been changed. The file
/// has the secret's digest, so any complete change settles it, whoever makes that (ADR 93).
public record ExposedSecret(Home home) {
  private static final Duration GRACE = Duration.ofDays(1);

  public void note() throws IOException {
    home.write(file(), digest(new HomeSecrets(home).secrets().secret()));
  }

  /// Changes the secret if that is due. It fails like a [Rotation].
  ///
  /// @return when the old secret ends; empty if no change was due
  public Optional<Instant> change(Consumer<String> progress) throws IOException {
    if (Files.notExists(file())) {
      return Optional.empty();
    }
    HomeSecrets own = new HomeSecrets(home);
    Optional<Secret> unending =
        own.endOfOldSecret().isPresent() ? Optional.empty() : own.secrets().otherSecret();
    String exposed = Files.readString(file());
    boolean isDue =
        exposed.equals(digest(own.secrets().secret()))
            || exposed.equals(unending.map(ExposedSecret::digest).orElse("none"));
    return isDue
        ? Optional.of(new Rotation(home, progress).changeSecret(GRACE, false))
        : Optional.empty();
  }

  private Path file() {
    return home.etc().resolve("exposed-secret");
  }

  private static String digest(Secret secret) {
    return HomeSecrets.digest(secret.reveal());
  }
}
