package org.martlet.cli.user;

import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.remote.s3.S3Signer;

/// An [S3Signer] for one of this cluster's proxies. It works for a quarter of an hour, which is how
/// far servers allow a clock to be wrong.
///
/// - Threads: any.
public final class S3Signature {
  private final S3Signer signer;
  private final String origin;

  /// @param host as in the requests
  public S3Signature(String id, String secret, String host, Instant now) {
    this.signer = new S3Signer(id, secret, InstantSource.fixed(now));
    // The signer leaves out a scheme's usual port, and the host must stay as it is.
    this.origin = (host.endsWith(":80") ? "https://" : "http://") + host;
  }

  /// A request whose body is not signed.
  public Request request(String method, String path, Body body) {
    return new Request(method, path, sign(method, path, Optional.empty()), body);
  }

  /// The headers that a request needs besides `Host`.
  public Headers of(String method, String target, byte[] body) {
    return sign(method, target, Optional.of(body)).remove("Host");
  }

  /// The same without a signature of the body.
  public Headers of(String method, String target) {
    return sign(method, target, Optional.empty()).remove("Host");
  }

  private Headers sign(String method, String target, Optional<byte[]> body) {
    return signer.sign(
        method, URI.create(origin + target), S3Signer.DEFAULT_REGION, new Headers(), body);
  }
}
