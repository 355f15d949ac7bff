package org.martlet.remote.swift;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.martlet.common.config.Secret;
import org.martlet.common.http.Headers;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.Read;
import org.martlet.remote.wire.Reply;
import org.martlet.remote.wire.SourceHttp;

/// Version 1 of Swift's log-in.
record TempAuthLogin(RemoteAccess access, SourceHttp http) implements Login {
  @Override
  public Token logIn() throws SourceFault {
    URI url = RemoteAccess.parse(access.url());
    Reply reply =
        http.send(
            Read.DOCUMENT,
            url,
            url.getRawPath().isEmpty() ? "/auth/v1.0" : url.getRawPath(),
            Headers.of(
                "X-Auth-User", onWire(access.login()), "X-Auth-Key", onWire(access.secret())));
    if (!reply.isSuccess()) {
      throw reply.unexpected(
          "the log-in has failed; check the URL, the user (ACCOUNT:USER) and the key. For Keystone, name the project");
    }
    return reply.parse(
        sent ->
            new Token(
                new Secret(sent.required("X-Auth-Token")),
                Duration.ofSeconds(
                    Long.parseLong(sent.header("X-Auth-Token-Expires").orElse("3600"))),
                sent.header("X-Storage-Url").stream().toList()));
  }

  private static String onWire(String text) {
    return new String(text.getBytes(UTF_8), StandardCharsets.ISO_8859_1);
  }
}
