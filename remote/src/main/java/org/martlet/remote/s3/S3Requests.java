package org.martlet.remote.s3;

import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.remote.Remote;
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Read;
import org.martlet.remote.wire.Reply;
import org.martlet.remote.wire.SourceHttp;

/// Signs and sends requests that only read.
///
/// - Threads: any; blocks.
final class S3Requests {
  private final SourceHttp http;
  private final S3Places places;

  S3Requests(Remote remote, SourceHttp http, InstantSource clock) {
    this.http = http;
    this.places = new S3Places(remote, clock);
  }

  /// The region of the list of buckets.
  String region() {
    return places.region();
  }

  /// @param bucket empty for the list of buckets
  Reply get(String bucket, Query query) throws SourceFault {
    return send(Read.DOCUMENT, bucket, "", query, new Headers());
  }

  /// Sends a request to the bucket's server without its signature.
  Reply sendAnonymously(Read read, String bucket, String name, Query query, Headers headers)
      throws SourceFault {
    return places
        .send(
            new S3Places.Unsigned(read.method(), bucket, name, query, headers, Optional.empty()),
            (server, target, signed) -> http.send(read, server, target, headers))
        .conclusive();
  }

  Reply send(Read read, String bucket, String name, Query query, Headers headers)
      throws SourceFault {
    return places.send(
        new S3Places.Unsigned(
            read.method(), bucket, name, query, headers, Optional.of(new byte[0])),
        (server, target, signed) -> http.send(read, server, target, signed));
  }
}
