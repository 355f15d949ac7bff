package org.martlet.control.admission;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.RingKind;

/// The join tokens that this machine has issued and not withdrawn. Each has an empty file, which no
/// copy of the home gets: a home that is restored from a copy must not bring a token back (ADR 93).
public record OpenTokens(Home home) {
  public JoinToken issue(Instant expiry) throws IOException {
    JoinToken token =
        JoinToken.issue(
            Authority.of(home).certificate(),
            ServerFiles.cluster(home.clusterFile()).secret(),
            expiry,
            new SecureRandom().nextLong(),
            home.machine().network().storage(RingKind.OBJECT));
    home.own(Files.createDirectories(directory()));
    home.write(fileOf(token), "");
    return token;
  }

  boolean contains(JoinToken token) {
    return Files.exists(fileOf(token));
  }

  void withdraw(JoinToken token) throws IOException {
    Files.deleteIfExists(fileOf(token));
    new RealDisk().syncDirectory(directory());
  }

  private Path directory() {
    return home.root().resolve("join-tokens");
  }

  private Path fileOf(JoinToken token) {
    return directory().resolve(token.id());
  }
}
