package org.martlet.cli.user;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.terminal.TerminalSecrets;
import org.martlet.common.tls.TlsProblem;
import org.martlet.common.tls.Trust;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Option;

/// The user and the server of a command, from options or from the variables of Swift's own client.
/// The key has no option, because everybody on a machine can see options.
class Login {
  private static final String USUAL = "http://127.0.0.1:8080/auth/v1.0";

  @Option(
      names = "--auth",
      paramLabel = "URL",
      description = "Where to log in; default: $ST_AUTH, else " + USUAL + ".")
  private @Nullable String auth;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description =
          "Certificates to trust over HTTPS, besides public ones, in PEM; default: $OS_CACERT.")
  private @Nullable String ca;

  UserApi open() throws UserApi.Refused {
    return logIn(
        given(null, "ST_USER")
            .orElseThrow(() -> new UserMistake("no user to log in as: set ST_USER and ST_KEY")));
  }

  final UserApi logIn(String user) throws UserApi.Refused {
    return logIn(user, key());
  }

  final UserApi logIn(String user, String key) throws UserApi.Refused {
    return UserApi.logIn(address(Optional.empty()), auth(), user, key);
  }

  /// Whether the command line names the server.
  final boolean namesAddress() {
    return auth != null;
  }

  final boolean hasAddress() {
    return given(auth, "ST_AUTH").isPresent();
  }

  /// @param local this machine's proxy, whose authorities count if the user names none
  final ProxyAddress address(Optional<ProxyAddress> local) {
    Optional<Path> authority = given(ca, "OS_CACERT").map(Path::of);
    return local
        .filter(known -> authority.isEmpty())
        .orElseGet(() -> new ProxyAddress(auth(), authority.map(Login::trust), authority))
        .at(auth());
  }

  private static SSLContext trust(Path file) {
    try {
      return Trust.in(file, Optional.empty()).withPublicAuthorities();
    } catch (TlsProblem e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  private URI auth() {
    String text = given(auth, "ST_AUTH").orElse(USUAL);
    try {
      URI url = URI.create(text);
      if (url.getHost() != null && String.valueOf(url.getScheme()).matches("https?")) {
        return url;
      }
    } catch (IllegalArgumentException e) {
      throw new UserMistake(text + " is not a URL: " + e.getMessage(), e);
    }
    throw new UserMistake(text + " is not of the form http://HOST:PORT/auth/v1.0");
  }

  static String key() {
    return given(null, "ST_KEY")
        .or(() -> TerminalSecrets.ask("password: "))
        .orElseThrow(() -> new UserMistake("there is no password to log in with: set ST_KEY"));
  }

  static Optional<String> given(@Nullable String option, String variable) {
    return Optional.ofNullable(option)
        .or(() -> Optional.ofNullable(System.getenv(variable)))
        .filter(text -> !text.isEmpty());
  }
}
