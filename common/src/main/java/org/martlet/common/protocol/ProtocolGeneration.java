package org.martlet.common.protocol;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.runtime.Version;

/// Keeps servers, proxies and commands from working with a peer that speaks another generation of
/// the protocol, see [Version#GENERATION].
///
/// A request between servers names its generation in [BackendHeaders#VERSION], and a server refuses
/// any other with status 401. Every such refusal, whatever its reason, names the server's
/// generation in [#HEADER], so that the sender can tell another generation from another secret.
public final class ProtocolGeneration {
  /// Names the generation of the sender of a message. Generations before 6 do not send it.
  public static final String HEADER = "X-Martlet-Generation";

  /// The generation of this build, as headers have it.
  public static final String OWN = Integer.toString(Version.GENERATION);

  /// What an operator does about machines of two generations.
  public static final String REMEDY =
      "stop Martlet on all machines, install the same release on each, and start them again";

  private ProtocolGeneration() {}

  /// Returns a handler that refuses the requests of other generations, including those that need no
  /// signature. Requests that name no generation pass, such as those of monitoring programs.
  public static HttpHandler guard(HttpHandler behind) {
    return server -> {
      String refusal = refusal(server.request().headers());
      return refusal == null
          ? behind.handle(server)
          : CompletableFuture.completedFuture(
              unauthorized(refusal).response(!server.request().method().equals("HEAD")));
    };
  }

  /// Returns why a request is refused if it names another generation, and null otherwise.
  static @Nullable String refusal(Headers request) {
    String version = request.get(BackendHeaders.VERSION);
    return version == null || version.equals(OWN) || version.startsWith(OWN + " ")
        ? null
        : "the sender does not speak protocol generation " + OWN + ": " + REMEDY;
  }

  /// Returns a refusal with status 401 that names this generation.
  static Refused unauthorized(String reason) {
    return new Refused(401, reason, Headers.of(HEADER, OWN));
  }

  /// Explains the response of a server that has refused a request because it is of another
  /// generation. The result is empty for all other responses.
  public static Optional<String> mismatch(int status, Headers response) {
    return status == 401 ? mismatch(response.get(HEADER)) : Optional.empty();
  }

  /// Explains that a peer is of another generation, or returns nothing if it is of this one.
  ///
  /// @param named the value of [#HEADER] in the peer's message, or null if it has none
  public static Optional<String> mismatch(@Nullable String named) {
    if (OWN.equals(named)) {
      return Optional.empty();
    }
    String theirs =
        named != null && named.matches("[0-9]{1,9}")
            ? "protocol generation " + named
            : "an earlier protocol generation";
    return Optional.of("it speaks " + theirs + ", and this release generation " + OWN);
  }
}
