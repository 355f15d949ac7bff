package org.martlet.remote.swift;

import com.google.common.collect.Comparators;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.Read;
import org.martlet.remote.wire.Reply;
import org.martlet.remote.wire.SourceHttp;

/// Sends requests with a token. It renews the token after half its life, since a public container
/// hides its ACL from an expired one without an error; and after a 401.
///
/// - Threads: any; blocks. One logs in for all.
final class SwiftSession {
  /// After a failed log-in. Otherwise each waiting request would try in turn.
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private static final Duration LONGEST = Duration.ofHours(1);

  private final Login login;
  private final SourceHttp http;
  private final InstantSource clock;
  private Login.@Nullable Token token;
  private @Nullable SourceFault failure;
  private Instant renewal = Instant.MIN;

  SwiftSession(RemoteAccess access, SourceHttp http, InstantSource clock) {
    this.login =
        access.usesKeystone()
            ? new KeystoneLogin(access, http, clock)
            : new TempAuthLogin(access, http);
    this.http = http;
    this.clock = clock;
  }

  Reply send(Read read, URI server, String target, Headers headers) throws SourceFault {
    Login.Token used = token();
    Reply reply =
        http.send(read, server, target, headers.set("X-Auth-Token", used.text().reveal()));
    if (reply.status() != 401) {
      return reply;
    }
    forget(used);
    return http.send(read, server, target, headers.set("X-Auth-Token", token().text().reveal()));
  }

  int statusWithoutToken(URI server, String target, Headers headers) throws SourceFault {
    return http.send(Read.HEAD, server, target, headers).conclusive().status();
  }

  List<String> projects() throws SourceFault {
    return login.projects(token());
  }

  synchronized Login.Token token() throws SourceFault {
    if (!clock.instant().isBefore(renewal)) {
      try {
        token = login.logIn();
        renewal =
            clock
                .instant()
                .plus(Comparators.max(PAUSE, Comparators.min(token.life().dividedBy(2), LONGEST)));
      } catch (SourceFault e) {
        token = null;
        failure = e;
        renewal =
            Thread.currentThread().isInterrupted() ? Instant.MIN : clock.instant().plus(PAUSE);
      }
    }
    if (token == null) {
      throw Objects.requireNonNull(failure);
    }
    return token;
  }

  private synchronized void forget(Login.Token refused) {
    if (refused.equals(token)) {
      renewal = Instant.MIN;
    }
  }
}
