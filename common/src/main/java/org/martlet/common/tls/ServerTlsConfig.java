package org.martlet.common.tls;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.config.ConfigTable;

/// TLS on a server's ports: the table `[tls]` of its file.
///
/// @param files none for a server without TLS
/// @param minVersion `1.2` or `1.3`
/// @param acceptPlain whether the same port also accepts plain HTTP
/// @param servesPlain whether the server accepts plain HTTP at this port or at another
public record ServerTlsConfig(
    Optional<TlsFiles> files, String minVersion, boolean acceptPlain, boolean servesPlain) {
  private static final Set<String> VERSIONS = Set.of("1.2", "1.3");

  public static final ServerTlsConfig NONE = new ServerTlsConfig(Optional.empty(), "1.2", false);

  public ServerTlsConfig {
    if (!VERSIONS.contains(minVersion)) {
      throw new IllegalArgumentException(
          "min_version is neither \"1.2\" nor \"1.3\": " + minVersion);
    }
  }

  /// For a server without other ports.
  public ServerTlsConfig(Optional<TlsFiles> files, String minVersion, boolean acceptPlain) {
    this(files, minVersion, acceptPlain, acceptPlain);
  }

  /// The same for a server that has another port for plain HTTP.
  public ServerTlsConfig besidePlainPort() {
    return new ServerTlsConfig(files, minVersion, acceptPlain, true);
  }

  /// The usual settings with these files.
  public static ServerTlsConfig with(TlsFiles files) {
    return new ServerTlsConfig(Optional.of(files), NONE.minVersion, NONE.acceptPlain);
  }

  public static ServerTlsConfig read(ConfigTable table) {
    Optional<Path> certificate = table.optionalPath("certificate");
    Optional<Path> key = table.optionalPath("key");
    String minVersion = table.text("min_version", NONE.minVersion);
    boolean acceptPlain = table.bool("accept_plain", NONE.acceptPlain);
    if (certificate.isPresent() != key.isPresent()) {
      throw new IllegalArgumentException(
          "certificate and key belong together, and %s is missing"
              .formatted(key.isPresent() ? "certificate" : "key"));
    }
    return new ServerTlsConfig(
        certificate.map(file -> new TlsFiles(file, key.orElseThrow())), minVersion, acceptPlain);
  }
}
