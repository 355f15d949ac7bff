package org.martlet.remote.s3;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.remote.Remote;
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.DestinationHttp;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Reply;

/// Signs and sends the requests of replication, which may change a store. An empty name means the
/// bucket itself.
///
/// - Errors: as [DestinationHttp].
/// - Threads: any; blocks.
public final class S3Writes {
  /// See [S3Bucket#knows].
  final Cache<String, Boolean> facts =
      CacheBuilder.newBuilder().maximumSize(10_000).expireAfterWrite(Duration.ofMinutes(5)).build();

  private final DestinationHttp http;
  private final S3Places places;

  public S3Writes(Remote remote, DestinationHttp http, InstantSource clock) {
    this.http = http;
    this.places = new S3Places(remote, clock);
  }

  /// Sends a document, or nothing. The signature covers it.
  @CanIgnoreReturnValue
  public Reply send(
      String method, String bucket, String name, Query query, Headers headers, byte[] content)
      throws SourceFault {
    return places.send(
        new S3Places.Unsigned(method, bucket, name, query, headers, Optional.of(content)),
        (server, target, signed) ->
            http.send(server, new Request(method, target, signed, Body.of(content))));
  }

  /// Streams a body of a known length, and closes it. Only the headers are signed: give its digest.
  public Reply put(String bucket, String name, Query query, Headers headers, Body body)
      throws SourceFault {
    return stream("PUT", bucket, name, query, headers, body);
  }

  Reply stream(String method, String bucket, String name, Query query, Headers headers, Body body)
      throws SourceFault {
    AtomicBoolean isSpent = new AtomicBoolean();
    return places.send(
        new S3Places.Unsigned(method, bucket, name, query, headers, Optional.empty()),
        (server, target, signed) -> {
          if (isSpent.getAndSet(true)) {
            throw new SourceFault(
                SourceFault.Kind.UNAVAILABLE,
                "the bucket is in another region, where the next attempt goes");
          }
          return http.send(server, new Request(method, target, signed, body));
        });
  }

  /// What a response without success means.
  public static SourceFault fault(Reply reply) {
    return ErrorReply.of(reply).fault();
  }
}
