package org.martlet.proxyserver.auth.operator;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.model.Sha256;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Authorizer;

/// Gives an operator's rights to requests with a [ClusterSignature], and leaves all others to the
/// usual authentication.
///
/// The challenge names this process and a time of its clock. So a signature is good at no other
/// proxy, for a minute, whatever the sender's clock says; and it is accepted once. The challenge
/// and the signed request name their [ProtocolGeneration], which must be the same.
///
/// - Bound: the nonces of 100,000 valid signatures; then 503.
/// - Threads: any.
public final class SignedByCluster implements Filter {
  private static final long LIFE = Duration.ofMinutes(1).toSeconds();
  private static final int MAX_NONCES = 100_000;

  /// No user can have this name: accounts that begin with a dot are reserved.
  private static final Principal OPERATOR =
      new Principal(
          "cluster",
          ".cluster:secret",
          ".cluster",
          "secret",
          Set.of(),
          Set.of(),
          Set.of(),
          Principal.Role.RESELLER_ADMIN,
          Limit.NONE);

  private final ClusterSecret secret;
  private final Filter usual;
  private final Authorizer authorizer;
  private final InstantSource clock;
  private final String process;

  /// For each nonce, the second of its challenge. Its own lock guards it.
  private final Map<String, Long> used = new HashMap<>();

  /// @param random must not be guessed
  public SignedByCluster(
      ClusterSecret secret,
      Filter usual,
      Authorizer authorizer,
      InstantSource clock,
      RandomGenerator random) {
    this.secret = secret;
    this.usual = usual;
    this.authorizer = authorizer;
    this.clock = clock;
    byte[] name = new byte[16];
    random.nextBytes(name);
    this.process = HexFormat.of().formatHex(name) + "-";
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    String given = request.headers().get(ClusterSignature.HEADER);
    if (given == null || request.isGranted()) {
      return usual.handle(request, next);
    }
    long now = clock.instant().getEpochSecond();
    if (given.equals(ClusterSignature.ASKING)) {
      request.audit().omit();
      throw challenge(now);
    }
    request.audit().claims(request.headers().getOr("From", ""));
    Request received = request.received();
    ClusterSignature.Head head =
        new ClusterSignature.Head(received.method(), received.target(), received.headers());
    ClusterSignature signature =
        ClusterSignature.parse(given)
            .filter(parsed -> parsed.covers(head, secret) && isFresh(parsed, now))
            .orElseThrow(() -> challenge(now));
    if (!ProtocolGeneration.OWN.equals(received.headers().get(ProtocolGeneration.HEADER))) {
      throw new ApiException(
          400,
          "This proxy speaks protocol generation %s, and the command another one: use the martlet of the proxy's release."
              .formatted(ProtocolGeneration.OWN));
    }
    byte[] body = JsonApi.bytes(request);
    if (!Sha256.hex(body).equals(signature.body())) {
      throw challenge(now);
    }
    request.wrapBody(read -> Body.of(body));
    request.headers().remove(ClusterSignature.HEADER);
    request.authenticated(OPERATOR, authorizer);
    return next.handle(request);
  }

  private boolean isFresh(ClusterSignature signature, long now) {
    Optional<Long> second = secondOf(signature.challenge());
    if (second.filter(asked -> asked <= now && asked > now - LIFE).isEmpty()) {
      return false;
    }
    synchronized (used) {
      if (used.size() >= MAX_NONCES) {
        used.values().removeIf(asked -> asked <= now - LIFE);
      }
      if (used.size() >= MAX_NONCES) {
        throw new ApiException(503, "Too many signed requests: try again in a minute.");
      }
      return used.putIfAbsent(signature.nonce(), second.get()) == null;
    }
  }

  /// Empty if another process made the challenge.
  private Optional<Long> secondOf(String challenge) {
    return Optional.of(challenge)
        .filter(text -> text.startsWith(process))
        .map(text -> text.substring(process.length()))
        .filter(digits -> digits.matches("[0-9]{1,18}"))
        .map(Long::parseLong);
  }

  private ApiException challenge(long now) {
    return new ApiException(
        401,
        "Sign the challenge with the secret of this cluster.",
        Headers.of(ClusterSignature.CHALLENGE, process + now, "WWW-Authenticate", "Martlet")
            .set(ProtocolGeneration.HEADER, ProtocolGeneration.OWN));
  }
}
