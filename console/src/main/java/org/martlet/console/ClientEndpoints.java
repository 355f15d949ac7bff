package org.martlet.console;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import java.util.OptionalInt;

/// What programs need to reach the two APIs, besides the address in [ConsoleSettings].
///
/// @param httpsPort if HTTPS has a port of its own; all other ports are plain then
/// @param authPrefix of Swift's log-in, with a slash at both ends
/// @param s3 empty if that API is off
public record ClientEndpoints(OptionalInt httpsPort, String authPrefix, Optional<S3> s3) {
  /// @param port if the API has one of its own
  /// @param publicHost its name at a reverse proxy
  public record S3(String region, OptionalInt port, Optional<String> publicHost) {}

  /// `s3` and `region` are empty if that API is off.
  @JsonInclude(NON_ABSENT)
  record Shown(String auth, Optional<String> s3, Optional<String> region) {}

  /// What the operator has named comes first, then HTTPS.
  ///
  /// @param host by which the browser has reached the console
  /// @param isSecure whether it did so with HTTPS
  Shown shown(ConsoleSettings settings, String host, boolean isSecure) {
    Optional<String> named = settings.clientUrl().map(url -> url.replaceFirst("/$", ""));
    boolean hasTls = settings.clientTls() || httpsPort.isPresent();
    String direct = scheme(hasTls) + host + ":";
    String inFront = scheme(named.map(url -> url.startsWith("https:")).orElse(isSecure || hasTls));
    return new Shown(
        named.orElse(direct + httpsPort.orElse(settings.clientPort())) + authPrefix + "v1.0",
        s3.map(
            api ->
                api.publicHost()
                    .map(name -> inFront + name)
                    // A signature covers the path, so S3 does not work below one.
                    .or(() -> named.filter(url -> url.matches("https?://[^/]+")))
                    .orElse(direct + httpsPort.orElse(api.port().orElse(settings.clientPort())))),
        s3.map(S3::region));
  }

  private static String scheme(boolean tls) {
    return tls ? "https://" : "http://";
  }
}
