package org.martlet.remote.sync;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.Timestamp;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.DestinationHttp;
import org.martlet.remote.wire.Reply;
import org.martlet.remote.wire.Transport;

/// The container at the other end of a sync. It cannot be listed or read.
///
/// - Errors: a [SourceFault]. `REFUSED` concerns the whole container, `UNAVAILABLE` may pass.
/// - Threads: any; blocks.
public final class SyncedContainer {

  /// Asks a Martlet not to store an object in the clear. Swift ignores it.
  public static final String ENCRYPTED = "X-Martlet-Encrypted";

  /// Tells a Martlet when the body was written, if a later POST is the news. Swift ignores it.
  public static final String BODY_TIMESTAMP = "X-Martlet-Body-Timestamp";

  private final MirrorTarget to;
  private final Realm realm;
  private final String key;
  private final URI server;
  private final DestinationHttp http;

  /// An object there, as it is stored.
  ///
  /// @param timestamp of its last PUT or POST
  public record Held(Timestamp timestamp, String etag, long size, Headers headers) {}

  /// What became of a PUT.
  public sealed interface Outcome {
    record Stored(String etag) implements Outcome {}

    /// The name has a state there that is as new.
    record Outdated() implements Outcome {}

    /// The other side does not take this object.
    record Rejected(String why) implements Outcome {}
  }

  /// @param key of both containers, with one char for each byte
  public SyncedContainer(
      MirrorTarget to, Realm realm, String key, Function<RemoteAccess, Transport> transports)
      throws SourceFault {
    String url =
        realm
            .url(to.cluster())
            .orElseThrow(
                () ->
                    new SourceFault(
                        SourceFault.Kind.REFUSED, "the realm no longer has the cluster of " + to));
    this.to = to;
    this.realm = realm;
    this.key = key;
    this.server = URI.create(url);
    this.http = new DestinationHttp(transports.apply(realm.access(url)));
  }

  public String name() {
    return to.bucket();
  }

  public long largestBody() {
    return realm.largestBody();
  }

  /// @param now decides at Swift what has expired
  public Optional<Held> head(String name, Timestamp now) throws SourceFault {
    Reply reply = send("HEAD", name, now, new Headers(), Body.empty());
    return switch (reply.status()) {
      case 200 -> Optional.of(reply.parse(SyncedContainer::held));
      // A name that is not allowed there gets its reason with the PUT.
      case 400, 404, 412 -> Optional.empty();
      default -> throw fault(reply);
    };
  }

  private static Held held(Reply reply) {
    return new Held(
        Timestamp.parse(reply.required("X-Timestamp")),
        Reply.unquoted(reply.header("ETag").orElse("")),
        reply.size(Optional.empty()),
        reply.headers());
  }

  /// Closes the body.
  public Outcome put(String name, Timestamp at, Headers headers, Body body) throws SourceFault {

    Reply reply = send("PUT", name, Timestamp.ofTicks(at.ticks()), headers.copy(), body);
    return switch (reply.status()) {
      case 201 -> new Outcome.Stored(reply.parse(made -> Reply.unquoted(made.required("ETag"))));
      case 202 -> new Outcome.Outdated();
      case 400, 412, 413 -> new Outcome.Rejected(String.valueOf(fault(reply).getMessage()));
      default -> throw fault(reply);
    };
  }

  /// Deletes what is not newer than this tick. Swift needs an offset for that.
  ///
  /// @return whether there was an object
  @CanIgnoreReturnValue
  public boolean delete(String name, Timestamp at) throws SourceFault {
    Reply reply = send("DELETE", name, new Timestamp(at.ticks(), 1), new Headers(), Body.empty());
    return switch (reply.status()) {
      case 204 -> true;
      case 400, 404, 409, 412 -> false;
      default -> throw fault(reply);
    };
  }

  private Reply send(String method, String name, Timestamp at, Headers headers, Body body)
      throws SourceFault {
    String path =
        server.getRawPath()
            + PercentCoding.encodePath("/" + to.account() + "/" + to.bucket() + "/" + name);
    SyncSignature signature =
        new SyncSignature.Signed(method, path, at.internal(), key)
            .by(to.remote(), realm.key(), UUID.randomUUID().toString());
    headers.set("X-Timestamp", at.internal()).set(SyncSignature.HEADER, signature.header());
    String query = method.equals("HEAD") ? "?symlink=get&multipart-manifest=get" : "";
    Reply reply = http.send(server, new Request(method, path + query, headers, body));
    // The 404 of a load balancer must not pass for a deletion.
    if (reply.header("X-Trans-Id").isEmpty() && reply.status() != 413) {
      throw reply.fault(
          SourceFault.Kind.UNAVAILABLE,
          "the response is not from Swift's API: check the realm's URL");
    }
    return reply;
  }

  private static SourceFault fault(Reply reply) {
    return reply.unexpected(
        reply.status() == 401
            ? "the container is missing there, has another X-Container-Sync-Key, or the realm's name or key differs"
            : new String(reply.content(), StandardCharsets.UTF_8));
  }
}
