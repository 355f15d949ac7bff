package org.martlet.proxyserver.s3.sign;

import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.remote.ReplicationKey;
import org.martlet.storageservice.policy.Limit;

/// Finds the key pair that a request names.
final class Keyring {
  private final Credentials credentials;

  Keyring(Credentials credentials) {
    this.credentials = credentials;
  }

  /// @param token the session token; empty if the request has none
  Credential get(String accessKeyId, String token) {
    return ReplicationKey.originOf(accessKeyId)
        .filter(origin -> token.isEmpty())
        .flatMap(origin -> credentials.find(origin, token))
        .map(origin -> forReplication(accessKeyId, origin))
        .or(() -> credentials.find(accessKeyId, token))
        .orElseThrow(
            () ->
                token.isEmpty()
                    ? new S3Exception(ErrorCode.INVALID_ACCESS_KEY_ID)
                        .with("AWSAccessKeyId", accessKeyId)
                    : new S3Exception(ErrorCode.INVALID_TOKEN));
  }

  private static Credential forReplication(String id, Credential origin) {
    return new Credential(
        id,
        ReplicationKey.secretFrom(origin.secret()),
        origin.principal().limitedTo(Limit.REPLICATION),
        origin.account(),
        origin.used());
  }
}
