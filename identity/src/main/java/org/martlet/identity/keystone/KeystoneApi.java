package org.martlet.identity.keystone;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.common.config.Secret;
import org.martlet.common.json.Json;
import org.martlet.identity.ProviderHttp;
import tools.jackson.core.JacksonException;

/// The requests that Martlet sends to Keystone. An empty result means that Keystone says no.
final class KeystoneApi {
  /// An id that nothing has. Keystone responds with 404 only if Martlet may ask.
  private static final String NO_ID = "0".repeat(32);

  private final ServiceSession session;

  /// The roles with which Martlet has validated the token of another user.
  private volatile Optional<Set<String>> enoughRoles = Optional.empty();

  KeystoneApi(ServiceSession session) {
    this.session = session;
  }

  /// Keystone refuses a token with access rules, since the request does not offer to enforce them.
  Optional<KeystoneToken> validate(String token, boolean mayBeExpired)
      throws IOException, InterruptedException {
    String path = "auth/tokens?nocatalog" + (mayBeExpired ? "&allow_expired=1" : "");
    HttpResponse<byte[]> response =
        session.send(session.get(path).header(ServiceSession.SUBJECT, token));
    KeystoneToken own = session.current().holder();
    if (response.statusCode() == 403 && !isAboutTheToken(response, own)) {
      throw new IOException(
          "Martlet's user may not validate tokens: give it the role service or admin");
    }
    Optional<KeystoneToken> found =
        response.statusCode() == 403 || response.statusCode() == 404
            ? Optional.empty()
            : holder(response);
    if (found.filter(other -> !other.user().id().equals(own.user().id())).isPresent()) {
      enoughRoles = Optional.of(own.roles());
    }
    return found;
  }

  /// Keystone also says 403 about a trust whose trustor is disabled, or has lost the role. If its
  /// policy refuses Martlet instead, it names the rule.
  private boolean isAboutTheToken(HttpResponse<byte[]> forbidden, KeystoneToken own) {
    return (mayValidate(own) || enoughRoles.equals(Optional.of(own.roles())))
        && !new String(forbidden.body(), UTF_8).contains("identity:validate_token");
  }

  /// By Keystone's default policy. Martlet's token has no project only in the system's scope.
  private static boolean mayValidate(KeystoneToken own) {
    return own.hasAnyOf(List.of("admin", "service"))
        || (own.project().isEmpty() && own.hasAnyOf(List.of("reader")));
  }

  private static Optional<KeystoneToken> holder(HttpResponse<byte[]> response) throws IOException {
    return Optional.of(KeystoneToken.read(ProviderHttp.json(response, 200)))
        .filter(token -> !token.hasAccessRules());
  }

  /// Fetches the secret, and presents a signature with it. So Keystone itself decides whether user,
  /// project and trust are still enabled, and which roles count.
  Optional<Keystone.Ec2Credential> ec2(String access) throws IOException, InterruptedException {
    Optional<String> secret = secret(access);
    if (secret.isEmpty()) {
      return Optional.empty();
    }
    return signer(access, secret.get())
        .map(holder -> new Keystone.Ec2Credential(holder, new Secret(secret.get())));
  }

  private Optional<String> secret(String access) throws IOException, InterruptedException {
    HttpResponse<byte[]> response =
        session.send(session.get("credentials/" + Hashing.sha256().hashString(access, UTF_8)));
    if (response.statusCode() == 403) {
      throw new IOException(
          "Martlet's user may not read EC2 credentials: give it the role admin and log in with a"
              + " password, use system_scope, or set ec2_credentials = false");
    }
    if (response.statusCode() == 404) {
      return Optional.empty();
    }
    String blob =
        ProviderHttp.json(response, 200).at("/credential/blob").stringValueOpt().orElse("");
    try {
      return KeystoneToken.optionalText(Json.MAPPER.readTree(blob), "secret");
    } catch (JacksonException writtenByTheUser) {
      return Optional.empty();
    }
  }

  private Optional<KeystoneToken> signer(String access, String secret)
      throws IOException, InterruptedException {
    // No request of S3 has this string to sign.
    byte[] text = "martlet".getBytes(UTF_8);
    byte[] signature = Hashing.hmacSha1(secret.getBytes(UTF_8)).hashBytes(text).asBytes();
    Map<String, String> proof =
        Map.of(
            "access", access,
            "token", Base64.getUrlEncoder().encodeToString(text),
            "signature", Base64.getEncoder().encodeToString(signature));
    HttpResponse<byte[]> response =
        session.sendOnce(session.post("s3tokens", Map.of("credentials", proof)));
    return switch (response.statusCode()) {
      case 401, 404 -> Optional.empty();
      // As for tokens, this is about a trust, unless Martlet may not ask at all.
      case 403 -> {
        if (access.equals(NO_ID)) {
          throw new IOException(
              "Martlet's user may not call s3tokens: give it the role service or admin, or set ec2_credentials = false");
        }
        yield signer(NO_ID, NO_ID);
      }
      default -> holder(response);
    };
  }

  Optional<String> domainOf(String project) throws IOException, InterruptedException {
    HttpResponse<byte[]> response = session.send(session.get("projects/" + project));
    return switch (response.statusCode()) {
      case 403, 404 -> Optional.empty();
      default ->
          KeystoneToken.optionalText(ProviderHttp.json(response, 200).path("project"), "domain_id");
    };
  }

  /// Tries each kind of request.
  String check(boolean withEc2) throws IOException, InterruptedException {
    ServiceSession.LogIn own = session.current();
    if (validate(own.token().reveal(), false).isEmpty()) {
      throw new IOException(
          "Keystone does not confirm Martlet's own token: it must have no access rules");
    }
    if (withEc2) {
      secret(NO_ID);
      signer(NO_ID, NO_ID);
    }
    boolean seesProjects = session.send(session.get("projects/" + NO_ID)).statusCode() != 403;
    return "logged in as "
        + own.holder().user().name()
        + " with the roles "
        + String.join(", ", new TreeSet<>(own.holder().roles()))
        + (mayValidate(own.holder())
            ? ""
            : "; by default, only admin and service may validate the tokens of others")
        + (seesProjects
            ? ""
            : "; it may not read projects, so ACLs must name the users of other projects by id");
  }
}
