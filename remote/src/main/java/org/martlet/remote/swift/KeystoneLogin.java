package org.martlet.remote.swift;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.config.Secret;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.identity.RefusedCredential;
import org.martlet.identity.keystone.ServiceUser;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.Read;
import org.martlet.remote.wire.Reply;
import org.martlet.remote.wire.SourceHttp;
import tools.jackson.databind.JsonNode;

/// Version 3 of Keystone's log-in, with a password or an application credential.
final class KeystoneLogin implements Login {
  private final RemoteAccess access;
  private final URI url;
  private final SourceHttp http;
  private final InstantSource clock;
  private final RefusedCredential password;

  KeystoneLogin(RemoteAccess access, SourceHttp http, InstantSource clock) {
    this.access = access;
    this.url =
        URI.create(RemoteAccess.parse(access.url()).toString().replaceFirst("(/v3)?$", "/v3"));
    this.http = http;
    this.clock = clock;
    this.password = new RefusedCredential(clock);
  }

  @Override
  public Token logIn() throws SourceFault {
    Optional<String> pause = password.pause();
    if (pause.isPresent()) {
      throw new SourceFault(
          SourceFault.Kind.REFUSED, url + " has refused the password. " + pause.get());
    }
    Reply reply = http.logIn(url, Json.bytes(Map.of("auth", credential().auth())));
    if (reply.status() == 401 && access.project().isPresent()) {
      password.refused();
    }
    if (!reply.isSuccess()) {
      throw reply.unexpected(
          "the log-in has failed; check Keystone's URL, the names, the secret, and the role in the project");
    }
    password.accepted();
    return reply.parse(this::token);
  }

  private ServiceUser.Credential credential() {
    Secret secret = new Secret(access.secret());
    return access
        .project()
        .<ServiceUser.Credential>map(
            project ->
                new ServiceUser.Password(
                    access.login(), project.userDomain(), secret, project.name(), project.domain()))
        .orElseGet(() -> new ServiceUser.Application(access.login(), secret));
  }

  private Token token(Reply reply) {
    JsonNode token = SwiftReplies.json(reply).path("token");
    List<String> urls =
        token
            .path("catalog")
            .valueStream()
            .filter(service -> has(service, "type", "object-store"))
            .flatMap(service -> service.path("endpoints").valueStream())
            .filter(endpoint -> has(endpoint, "interface", "public"))
            .filter(
                endpoint ->
                    access
                        .region()
                        .map(
                            region ->
                                has(endpoint, "region_id", region)
                                    || has(endpoint, "region", region))
                        .orElse(true))
            .map(endpoint -> SwiftReplies.text(endpoint, "url"))
            .distinct()
            .toList();
    return new Token(
        new Secret(reply.required("X-Subject-Token")),
        Duration.between(clock.instant(), Instant.parse(SwiftReplies.text(token, "expires_at"))),
        urls);
  }

  private static boolean has(JsonNode node, String field, String value) {
    return node.path(field).stringValueOpt().equals(Optional.of(value));
  }

  @Override
  public List<String> projects(Token token) throws SourceFault {
    Reply reply =
        http.send(
            Read.DOCUMENT,
            url,
            url.getRawPath() + "/projects",
            Headers.of("X-Auth-Token", token.text().reveal()));
    if (reply.status() == 403 || reply.status() == 404) {
      return List.of();
    }
    if (!reply.isSuccess()) {
      throw reply.unexpected("the projects cannot be listed");
    }
    JsonNode list = reply.parse(SwiftReplies::json);
    if (list.path("truncated").booleanValue(false)) {
      throw reply.fault(
          SourceFault.Kind.REFUSED, "Keystone lists only some projects; raise its list_limit");
    }
    return reply.parse(
        sent ->
            list.path("projects")
                .valueStream()
                .map(project -> SwiftReplies.text(project, "id"))
                .toList());
  }
}
