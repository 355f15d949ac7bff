package org.martlet.cli.user;

import java.net.URI;
import java.util.Optional;
import java.util.UUID;
import org.martlet.cli.user.ProxyClient.Answer;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.control.audit.OperatorName;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.api.UserRequests;
import org.martlet.proxyserver.auth.operator.ClusterSignature;

/// Sends requests with the proof of who sends them.
sealed interface Sender {
  Answer send(ProxyClient proxy, Call call) throws Refused;

  /// Asks a proxy for a challenge, which also shows its generation.
  ///
  /// @return empty if the server gives none
  /// @throws UserMistake if the proxy is of another generation
  private static Optional<String> askChallenge(ProxyClient proxy) {
    Answer answer =
        proxy.send(
            new Call("GET", UserRequests.LIST.path().toString())
                .with(ClusterSignature.HEADER, ClusterSignature.ASKING));
    Optional<String> challenge = challengeIn(answer);
    Optional<String> mismatch =
        ProtocolGeneration.mismatch(
            answer.headers().firstValue(ProtocolGeneration.HEADER).orElse(null));
    if (challenge.isPresent() && mismatch.isPresent()) {
      throw new UserMistake(
          "%s: %s. Use the martlet of the proxy's release, or %s"
              .formatted(proxy.address().url(), mismatch.get(), ProtocolGeneration.REMEDY));
    }
    return challenge;
  }

  private static Optional<String> challengeIn(Answer answer) {
    return answer.headers().firstValue(ClusterSignature.CHALLENGE);
  }

  /// A user who has logged in.
  final class WithToken implements Sender {
    private final String token;

    /// @throws UserMistake if there is no server, or it is no Martlet proxy of this generation
    WithToken(ProxyClient proxy, URI auth, String user, String key) throws Refused {
      String query = auth.getRawQuery() == null ? "" : "?" + auth.getRawQuery();
      Answer answer =
          proxy.send(
              new Call("GET", auth.getRawPath() + query)
                  .with("X-Auth-User", user)
                  .with("X-Auth-Key", key));
      int status = answer.statusCode();
      if (status == 401) {
        throw new Refused(
            status,
            "user or key is wrong for "
                + auth
                + (user.contains(":")
                    ? ""
                    : "; with several accounts, a local user is ACCOUNT:USER"));
      }
      Optional<String> given = answer.headers().firstValue("X-Auth-Token");
      if (given.isEmpty()) {
        String text = auth + " gave no token, but answered " + status;
        throw new UserMistake(text, new Refused(status, text));
      }
      this.token = given.get();
      askChallenge(proxy);
    }

    @Override
    public Answer send(ProxyClient proxy, Call call) {
      return proxy.send(call.with("X-Auth-Token", token));
    }
  }

  /// Somebody who has the cluster's secret.
  final class WithSecret implements Sender {
    /// Behind one address there may be several proxies, each with challenges of its own.
    private static final int ATTEMPTS = 3;

    private final ClusterSecret secret;
    private String challenge;

    /// @throws UserMistake if there is no server, or it takes no signatures
    WithSecret(ProxyClient proxy, ClusterSecret secret) {
      this.secret = secret;
      this.challenge =
          askChallenge(proxy)
              .orElseThrow(
                  () ->
                      new UserMistake(
                          proxy.address().url()
                              + " takes no signatures of a cluster: name a Martlet proxy, or log in"
                              + " with ST_USER and ST_KEY"));
    }

    @Override
    public Answer send(ProxyClient proxy, Call given) throws Refused {
      Call call =
          given
              .with(OperatorName.HEADER, OperatorName.own())
              .with(ProtocolGeneration.HEADER, ProtocolGeneration.OWN);
      ClusterSignature.Head head =
          new ClusterSignature.Head(call.method(), call.target(), call.headers());
      for (int i = 0; i < ATTEMPTS; i++) {
        String nonce = UUID.randomUUID().toString().replace("-", "");
        String signature = ClusterSignature.sign(secret, challenge, nonce, head, call.bytes());
        Answer answer = proxy.send(call.with(ClusterSignature.HEADER, signature));
        Optional<String> next = challengeIn(answer);
        if (next.isEmpty()) {
          return answer;
        }
        challenge = next.get();
      }
      throw new Refused(
          401,
          proxy.address().url()
              + " refuses this cluster's secret: it belongs to another cluster, or a reverse proxy"
              + " changes the requests. Name the proxy itself with --auth URL");
    }
  }
}
