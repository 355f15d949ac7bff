package org.martlet.keymanager;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.HostKeys;
import org.martlet.common.config.Secret;
import org.martlet.common.http.Endpoint;
import org.martlet.common.tls.TlsFiles;
import org.martlet.identity.ProviderLink;

/// KMIP servers that have the same keys.
///
/// @param authorities the only ones that may sign the servers' certificates
/// @param serverName the name in these certificates, if it is not that of the address
record KmipConfig(
    List<Endpoint> servers,
    TlsFiles client,
    Path authorities,
    Optional<String> serverName,
    Optional<User> user,
    Duration timeout)
    implements KeyManagerConfig {

  /// For servers that want a password besides the certificate.
  record User(String name, Secret password) {}

  static KmipConfig read(ConfigTable table) {
    List<String> servers = table.texts("servers", List.of());
    TlsFiles client =
        new TlsFiles(table.requiredPath("client_certificate"), table.requiredPath("client_key"));
    Path authorities = table.requiredPath("ca");
    Optional<String> serverName = HostKeys.optionalName(table, "server_name");
    Optional<String> user = table.optionalText("username");
    Optional<Secret> password = table.optionalSecret("password");
    Duration timeout = table.duration("timeout", ProviderLink.DEFAULT.timeout());
    ProviderLink.checkTimeout(timeout);
    if (servers.isEmpty() || servers.stream().anyMatch(server -> server.contains("/"))) {
      throw new IllegalArgumentException("servers must be like [\"kms.example.com:5696\"]");
    }
    if (user.isPresent() != password.isPresent()) {
      throw new IllegalArgumentException("set both username and password, or neither");
    }
    return new KmipConfig(
        servers.stream().map(Endpoint::parse).toList(),
        client,
        authorities,
        serverName,
        user.map(name -> new User(name, password.orElseThrow())),
        timeout);
  }

  @Override
  public void checkKeyName(String key) {
    if (!key.matches("[!-~]{1,255}")) {
      throw new IllegalArgumentException(
          "a key in KMIP is named by its Unique Identifier: up to 255 of ASCII, without spaces");
    }
  }
}
