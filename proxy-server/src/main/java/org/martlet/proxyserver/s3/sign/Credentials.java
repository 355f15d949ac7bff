package org.martlet.proxyserver.s3.sign;

import java.util.Optional;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Knows the access keys and their secrets.
///
/// - Threads: any; may block.
@FunctionalInterface
public interface Credentials {
  /// The key pair with that id; empty if there is none.
  ///
  /// @param accessKeyId as a client sent it: any text
  /// @param token the session token of a temporary key; empty for others
  /// @throws S3Exception if the token has expired
  Optional<Credential> find(String accessKeyId, String token);

  /// The key pairs that providers of identities know.
  static Credentials of(Authenticator providers) {
    return (id, token) ->
        switch (providers.authenticate(Authenticator.Proof.ofKey(id, token))) {
          case Authenticator.Result.KeyPair pair ->
              Optional.of(
                  new Credential(
                      id,
                      pair.secret(),
                      pair.principal(),
                      pair.account(),
                      pair.used(),
                      pair.administers()));
          case Authenticator.Result.Expired expired ->
              throw new S3Exception(ErrorCode.EXPIRED_TOKEN);
          default -> Optional.empty();
        };
  }
}
