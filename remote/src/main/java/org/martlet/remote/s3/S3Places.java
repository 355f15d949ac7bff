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
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Reply;

/// Signs requests for their bucket's region and server, which it learns from refusals.
///
/// - Threads: any.
final class S3Places {
  /// Amazon serves a bucket only at its region's host.
  private static final Pattern AMAZON =
      Pattern.compile(
          "(https?://s3(?:-fips)?(?:\\.dualstack)?)(?:[.-][a-z]{2}-[a-z-]+\\d)?(\\.amazonaws\\.com(?:\\.cn)?)");

  /// MinIO's admin API looks like a bucket `minio`.
  private static final Pattern HOST_NAME =
      Pattern.compile("(?!minio$)[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");

  private final S3Signer signer;
  private final boolean hasVirtualHosts;
  private final Place home;
  private final Cache<String, Place> elsewhere =
      CacheBuilder.newBuilder().maximumSize(10_000).build();

  private record Place(URI server, String region) {}

  S3Places(Remote remote, InstantSource clock) {
    RemoteAccess access = remote.access();
    this.signer = new S3Signer(access.login(), access.secret(), access.sessionToken(), clock);
    this.hasVirtualHosts = access.virtualHosts();
    this.home = new Place(URI.create(remote.endpoint()), remote.region());
  }

  /// The region of the list of buckets.
  String region() {
    return place("").region;
  }

  /// What a signature covers.
  ///
  /// @param body empty to leave it unsigned
  record Unsigned(
      String method,
      String bucket,
      String name,
      Query query,
      Headers headers,
      Optional<byte[]> body) {}

  @FunctionalInterface
  interface Sender {
    Reply send(URI server, String target, Headers signed) throws SourceFault;
  }

  /// Calls the sender again if the response names another region.
  Reply send(Unsigned request, Sender sender) throws SourceFault {
    Place tried = place(request.bucket);
    Reply reply = send(tried, request, sender);
    if (reply.status() != 400 && reply.status() / 100 != 3) {
      return reply;
    }
    Place named = ErrorReply.of(reply).region().map(this::in).orElse(tried);
    if (named.equals(tried)) {
      return reply;
    }
    elsewhere.put(request.bucket, named);
    return send(named, request, sender);
  }

  private Reply send(Place place, Unsigned request, Sender sender) throws SourceFault {
    URI server = place.server;
    String path = "/" + PercentCoding.encodePath(request.name);
    if (hasVirtualHosts && HOST_NAME.matcher(request.bucket).matches()) {
      server = URI.create(server.toString().replace("://", "://" + request.bucket + "."));
    } else {
      path = "/" + PercentCoding.encode(request.bucket) + (request.name.isEmpty() ? "" : path);
    }
    String target = path + request.query;
    return sender.send(
        server,
        target,
        signer.sign(
            request.method,
            URI.create(server + target),
            place.region,
            request.headers,
            request.body));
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
