package org.martlet.remote.s3;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.net.URI;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.remote.Remote;
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Read;
import org.martlet.remote.wire.Reply;
import org.martlet.remote.wire.SourceHttp;

/// Signs and sends requests, each for its bucket's region, which it learns from refusals.
///
/// - Threads: any; blocks.
final class S3Requests {
  /// Amazon serves a bucket only at its region's host.
  private static final Pattern AMAZON =
      Pattern.compile(
          "(https?://s3(?:-fips)?(?:\\.dualstack)?)(?:[.-][a-z]{2}-[a-z-]+\\d)?(\\.amazonaws\\.com(?:\\.cn)?)");

  private final SourceHttp http;
  private final S3Signer signer;
  private final Place home;
  private final Cache<String, Place> elsewhere =
      CacheBuilder.newBuilder().maximumSize(10_000).build();

  private record Place(URI server, String region) {}

  S3Requests(Remote remote, SourceHttp http, InstantSource clock) {
    this.http = http;
    this.signer = new S3Signer(remote.access().login(), remote.access().secret(), clock);
    this.home = new Place(URI.create(remote.endpoint()), remote.region());
  }

  /// The region of the list of buckets.
  String region() {
    return place("").region;
  }

  /// @param bucket empty for the list of buckets
  Reply get(String bucket, Query query) throws SourceFault {
    return send(Read.DOCUMENT, bucket, "", query, new Headers());
  }

  Reply send(Read read, String bucket, String name, Query query, Headers headers)
      throws SourceFault {
    String target =
        "/"
            + PercentCoding.encode(bucket)
            + (name.isEmpty() ? "" : "/" + PercentCoding.encodePath(name))
            + query;
    Place tried = place(bucket);
    Reply reply = send(read, tried, target, headers);
    if (reply.status() != 400 && reply.status() / 100 != 3) {
      return reply;
    }
    Place named = ErrorReply.of(reply).region().map(this::in).orElse(tried);
    if (named.equals(tried)) {
      return reply;
    }
    elsewhere.put(bucket, named);
    return send(read, named, target, headers);
  }

  private Reply send(Read read, Place place, String target, Headers headers) throws SourceFault {
    return http.send(
        read,
        place.server,
        target,
        signer.sign(
            read.method(),
            URI.create(place.server + target),
            place.region,
            headers,
            Optional.of(new byte[0])));
  }

  private Place place(String bucket) {
    return Objects.requireNonNullElse(elsewhere.getIfPresent(bucket), home);
  }

  private Place in(String region) {
    Matcher amazon = AMAZON.matcher(home.server.toString());
    return new Place(
        amazon.matches() && region.matches("[a-z]{2}(-[a-z]+)+-\\d")
            ? URI.create(amazon.group(1) + "." + region + amazon.group(2))
            : home.server,
        region);
  }
}
