package org.martlet.control.admission;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.Failures;
import org.martlet.common.tls.TlsProblem;
import org.martlet.control.machine.Home;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Admits machines, at the storage ports: `GET /join` shows the authority, `POST /join` gives the
/// [JoinResponse] to a machine with a [Credential], and `DELETE /join` withdraws a token.
///
/// - Threads: any; files are read on the executor's, and only for a valid credential.
public final class JoinPage {
  static final String PATH = "/join";
  static final String VOUCHER = "X-Martlet-Voucher";

  private static final Logger LOG = LoggerFactory.getLogger(JoinPage.class);

  private final Home home;
  private volatile Authority authority;
  private final ClusterSecret secret;
  private final Optional<JoinSecret> joinSecret;
  private final InstantSource clock;
  private final Executor executor;

  /// @param executor may block on the disk
  public JoinPage(
      Home home,
      ClusterSecret secret,
      Optional<JoinSecret> joinSecret,
      InstantSource clock,
      Executor executor)
      throws IOException {
    this.home = home;
    this.authority = Authority.of(home);
    this.secret = secret;
    this.joinSecret = joinSecret;
    this.clock = clock;
    this.executor = executor;
  }

  /// Call this when the cluster has got another authority.
  public void readAuthority() throws TlsProblem {
    authority = Authority.of(home);
  }

  public HttpHandler before(HttpHandler behind) {
    return server ->
        server.request().rawPath().equals(PATH) ? answer(server) : behind.handle(server);
  }

  private CompletableFuture<Response> answer(ServerRequest server) {
    try {
      return switch (server.request().method()) {
        case "GET" -> CompletableFuture.completedFuture(introduction());
        case "POST", "DELETE" -> {
          Optional<JoinToken> token = admit(server);
          yield BlockingHandlers.on(executor, same -> respond(same, token)).handle(server);
        }
        default ->
            throw new Refused(
                405, "The method is not allowed here", Headers.of("Allow", "GET, POST, DELETE"));
      };
    } catch (Refused refused) {
      return CompletableFuture.completedFuture(refused.response());
    }
  }

  private Response introduction() {
    Response response = Response.text(200, authority.certificatePem());
    response.headers().set(ProtocolGeneration.HEADER, ProtocolGeneration.OWN);
    joinSecret.ifPresent(
        known -> response.headers().set(VOUCHER, known.voucher(authority.certificate())));
    return response;
  }

  /// @return empty for the join secret
  private Optional<JoinToken> admit(ServerRequest server) {
    if (!server.isSecure()) {
      throw new Refused(403, "machines join only over TLS");
    }
    boolean joins = server.request().method().equals("POST");
    String generation = server.request().headers().get(ProtocolGeneration.HEADER);
    if (joins && !ProtocolGeneration.OWN.equals(generation)) {
      throw new Refused(
          403,
          "the cluster speaks protocol generation %s, and this machine another one: install the cluster's release here"
              .formatted(ProtocolGeneration.OWN));
    }
    String given = server.request().headers().getOr("Authorization", "");
    X509Certificate own = authority.certificate();
    if (given.startsWith(JoinToken.SCHEME)) {
      return Optional.of(check(given.substring(JoinToken.SCHEME.length())));
    }
    if (!joins || joinSecret.filter(known -> known.accepts(given, own)).isEmpty()) {
      throw new Refused(403, "the request has neither a join token nor the join secret");
    }
    return Optional.empty();
  }

  private JoinToken check(String text) {
    JoinToken token;
    try {
      token = JoinToken.parse(text);
    } catch (IllegalArgumentException e) {
      throw new Refused(403, String.valueOf(e.getMessage()));
    }
    if (!token.isSignedWith(secret)) {
      throw new Refused(
          403,
          "the token was not made with the cluster's present secret: get a new one with martlet"
              + " cluster invite");
    }
    if (!clock.instant().isBefore(token.expiry())) {
      throw new Refused(
          403,
          "the token expired at %s: get a new one with martlet cluster invite"
              .formatted(token.expiry()));
    }
    return token;
  }

  private Response respond(ServerRequest server, Optional<JoinToken> token) {
    OpenTokens open = new OpenTokens(home);
    try {
      if (token.isPresent() && !open.contains(token.get())) {
        return Response.text(
            410,
            "the token has been withdrawn, as happens after a command that has it as an argument:"
                + " get a new one with martlet cluster invite");
      }
      if (server.request().method().equals("DELETE")) {
        open.withdraw(token.orElseThrow());
        return Response.empty(204);
      }
      byte[] json = JoinResponse.from(home).toJson();
      LOG.info(
          "gave the cluster's secrets to {}, which joins", server.remoteAddress().getHostString());
      return new Response(200, Headers.of("Content-Type", "application/json"), Body.of(json));
    } catch (IOException e) {
      LOG.error("cannot admit a machine: {}", Failures.inWords(e));
      return Response.text(500, "it cannot use its own files: " + Failures.inWords(e));
    }
  }
}
