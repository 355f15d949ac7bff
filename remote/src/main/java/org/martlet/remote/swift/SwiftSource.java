package org.martlet.remote.swift;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.remote.BucketSetting;
import org.martlet.remote.Download;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.MinioExport;
import org.martlet.remote.ObjectPage;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Remote;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.Source;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceBucket;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceFault.Kind;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.remote.wire.Entry;
import org.martlet.remote.wire.Pages;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Read;
import org.martlet.remote.wire.Reply;
import org.martlet.remote.wire.SourceHttp;

/// An account that is read by Swift's API. Objects and settings are read with `X-Newest`: a stale
/// replica must not become the only one.
public final class SwiftSource implements Source {
  private static final String VERSION = "X-Object-Version-Id";
  private static final String DELETE_AT = "X-Delete-At";
  private static final Query JSON = Query.NONE.and("format", "json");
  private static final Query AS_STORED =
      Query.NONE.and("multipart-manifest", "get").and("symlink", "get");
  private static final Pattern VERSION_ID =
      Pattern.compile("null|\\d{1,10}\\.\\d{5}(_\\p{XDigit}{1,16})?");

  /// Among so many versions, the one that an expired link named is searched.
  private static final int NEWEST = 100;

  private final SwiftSession session;
  private final URI storageUrl;

  /// By the path of a container, whether its ACL lets everybody read.
  private final Cache<String, Boolean> isPublic;

  public SwiftSource(Remote remote, SourceHttp http, InstantSource clock) {
    this(
        new SwiftSession(remote.access(), http, clock),
        URI.create(remote.endpoint()),
        CacheBuilder.newBuilder()
            .maximumSize(10_000)
            .expireAfterWrite(Duration.ofMinutes(5))
            .build());
  }

  private SwiftSource(SwiftSession session, URI storageUrl, Cache<String, Boolean> isPublic) {
    this.isPublic = isPublic;
    this.session = session;
    this.storageUrl = storageUrl;
  }

  /// Logs in to find the storage URL. No later log-in changes where tokens are sent.
  public static Remote discover(RemoteAccess access, SourceHttp http, InstantSource clock)
      throws SourceFault {
    List<String> named =
        access.storageUrl().isPresent()
            ? List.of(access.storageUrl().get())
            : new SwiftSession(access, http, clock).token().storageUrls();
    if (named.size() != 1) {
      throw new SourceFault(
          Kind.REFUSED,
          "the log-in names "
              + named.size()
              + " storage URLs: give the right region, or the storage URL");
    }
    URI url;
    try {
      url = RemoteAccess.parse(named.getFirst());
    } catch (IllegalArgumentException e) {
      throw new SourceFault(
          Kind.REFUSED, "the log-in names an unusable storage URL: give the right one", e);
    }
    if (url.getRawPath().isEmpty()) {
      throw new SourceFault(
          Kind.REFUSED, "the storage URL " + url + " lacks a path, such as /v1/AUTH_test");
    }
    if (access.storageUrl().isEmpty()
        && access.url().startsWith("https:")
        && url.getScheme().equals("http")) {
      throw new SourceFault(
          Kind.REFUSED,
          "the log-in names " + url + ", which has no TLS: give the storage URL that you want");
    }
    return new Remote(RemoteKind.SWIFT, url.toString(), "", access);
  }

  @Override
  public Api api() {
    return Api.SWIFT;
  }

  /// With Keystone, a reseller admin who may list the projects gets the accounts of all.
  @Override
  public List<String> accounts() throws SourceFault {
    String own = storageUrl.getPath().substring(storageUrl.getPath().lastIndexOf('/') + 1);
    String prefix = own.substring(0, own.indexOf('_') + 1);
    List<String> others =
        session.projects().stream()
            .map(prefix::concat)
            .filter(name -> !name.equals(own))
            .sorted()
            .toList();
    if (others.isEmpty()) {
      return List.of(own);
    }
    Reply tried = account(others.getFirst()).send(Read.HEAD, "", new Headers());
    if (tried.status() == 401 || tried.status() == 403) {
      return List.of(own);
    }
    return Stream.concat(Stream.of(own), others.stream()).toList();
  }

  @Override
  public SwiftSource account(String name) {
    String url = storageUrl.toString();
    return new SwiftSource(
        session,
        URI.create(url.substring(0, url.lastIndexOf('/') + 1) + PercentCoding.encode(name)),
        isPublic);
  }

  @Override
  public Headers accountHeaders() throws SourceFault {
    return found(send(Read.HEAD, "", newest(Optional.empty()))).headers();
  }

  @Override
  public List<SourceBucket> buckets(String after) throws SourceFault {
    Query query = JSON.and("marker", after).and("limit", String.valueOf(MAX_PAGE));
    return found(send(Read.DOCUMENT, query.toString(), newest(Optional.empty())))
        .parse(reply -> SwiftReplies.buckets(reply, after));
  }

  @Override
  public Headers bucketHeaders(String bucket) throws SourceFault {
    return found(send(Read.HEAD, path(bucket), newest(Optional.empty()))).headers();
  }

  @Override
  public Optional<String> setting(String bucket, BucketSetting setting) {
    return Optional.empty();
  }

  @Override
  public ObjectPage objects(String bucket, String prefix, String delimiter, String after, int limit)
      throws SourceFault {
    return Pages.ofObjects(
        list(
            bucket,
            Query.NONE.and("prefix", prefix).and("delimiter", delimiter),
            VersionMarker.after(after),
            limit));
  }

  @Override
  public VersionPage versions(
      String bucket, String prefix, String delimiter, VersionMarker after, int limit)
      throws SourceFault {
    return list(
        bucket,
        Query.flag("versions").and("prefix", prefix).and("delimiter", delimiter),
        after,
        limit);
  }

  /// Only an empty page is the end: some servers send short ones before it.
  private VersionPage list(String bucket, Query which, VersionMarker after, int limit)
      throws SourceFault {
    Query all = which.and("format", "json").and("limit", String.valueOf(limit));
    return Pages.read(
        query -> {
          List<Entry> entries =
              query.get("version_marker").equals(ListedVersion.NULL)
                  ? afterNull(bucket, query)
                  : entries(bucket, query);
          return entries.isEmpty()
              ? Pages.Sent.NOTHING
              : new Pages.Sent(entries, Optional.of(after(all, entries.getLast().marker())));
        },
        after(all, after),
        after,
        limit);
  }

  /// After `version_marker=null`, Swift leaves out the versions of all names. There, `null` is
  /// always a name's newest version, so the latest possible id stands for it. Other servers then
  /// repeat the newest version, and get the true marker.
  private List<Entry> afterNull(String bucket, Query query) throws SourceFault {
    List<Entry> entries = entries(bucket, query.and("version_marker", "9999999999.99999"));
    boolean repeats =
        entries.stream()
            .flatMap(entry -> entry.version().stream())
            .filter(version -> version.name().equals(query.get("marker")))
            .anyMatch(
                version ->
                    version.id().equals(Optional.of(ListedVersion.NULL))
                        || (version.latest() && !version.deleteMarker()));
    return repeats ? entries(bucket, query) : entries;
  }

  private List<Entry> entries(String bucket, Query query) throws SourceFault {
    return found(send(Read.DOCUMENT, path(bucket) + query, new Headers()))
        .parse(reply -> SwiftReplies.entries(reply, query.parameters().containsKey("versions")));
  }

  /// Goes past all names of a common prefix, which a listing of versions would repeat.
  private static Query after(Query all, VersionMarker marker) {
    String name = marker.name();
    String delimiter = all.get("delimiter");
    int cut =
        delimiter.isEmpty() || !name.startsWith(all.get("prefix"))
            ? -1
            : name.indexOf(delimiter, all.get("prefix").length());
    return cut < 0
        ? all.and("marker", name).and("version_marker", marker.id().orElse(""))
        : all.and(
            "marker",
            name.substring(0, cut) + delimiter + Character.toString(Character.MAX_CODE_POINT));
  }

  @Override
  public SourceVersion describe(ObjectRef object) throws SourceFault {
    return read(Read.HEAD, object, Optional.empty()).version();
  }

  @Override
  public Download open(ObjectRef object, Optional<ByteRange> range) throws SourceFault {
    return read(Read.STREAM, object, range);
  }

  private Download read(Read read, ObjectRef object, Optional<ByteRange> range) throws SourceFault {
    if (!VERSION_ID.matcher(object.id().orElse(ListedVersion.NULL)).matches()) {
      throw new SourceFault(Kind.NO_SUCH_KEY, "Swift has no version ids of this form");
    }
    if (object.followed()) {
      return download(send(read, object, Query.NONE, range), object, range);
    }
    if (range.isPresent() && object.id().isEmpty()) {
      return read(read, describe(object).ref(), range);
    }
    Reply reply = send(read, object, AS_STORED, range);
    Optional<String> current = reply.header(VERSION);
    if (object.id().isEmpty()
        && current.isPresent()
        && reply.header("X-Symlink-Target").isPresent()) {
      // With versioning, Swift shows its own link to the current version.
      reply.body().close();
      return read(
          read, new ObjectRef(object.bucket(), object.name(), current, object.etag()), range);
    }
    try {
      boolean mayHide = range.isEmpty() && reply.parse(SwiftReplies::mayHideContent);
      if (mayHide || SwiftReplies.isStaticManifest(reply)) {
        Reply plain = send(Read.HEAD, object, Query.NONE, Optional.empty());
        if (mayHide && SwiftReplies.isStaticManifest(plain)) {
          reply.body().close();
          return read(read, object.following(Optional.empty()), range);
        }
        // Swift sends a manifest as JSON, which hides the object's own type.
        plain.header("Content-Type").ifPresent(type -> reply.headers().set("Content-Type", type));
      }
    } catch (SourceFault e) {
      reply.body().close();
      throw e;
    }
    return download(reply, object, range);
  }

  private Download download(Reply reply, ObjectRef object, Optional<ByteRange> range)
      throws SourceFault {
    try {
      Optional<String> version = object.id().filter(id -> !id.equals(ListedVersion.NULL));
      if (version.isPresent()) {
        expiryOfName(object, version.get()).ifPresent(end -> reply.headers().set(DELETE_AT, end));
      }
    } catch (SourceFault e) {
      reply.body().close();
      throw e;
    }
    return reply.download(object, sent -> SwiftReplies.version(sent, object, range));
  }

  /// With versioning, an expiry is on Swift's link to the current version. When that has expired
  /// or is removed, no delete marker tells so: then the version that would be current counts as
  /// expired since its next second.
  private Optional<String> expiryOfName(ObjectRef object, String id) throws SourceFault {
    Reply link = link(object);
    if (isMissing(link) && wouldBeCurrent(object, id)) {
      // A PUT writes the link after the version.
      link = link(object);
      if (isMissing(link)) {
        return Optional.of(Long.toString(Long.parseLong(id.substring(0, id.indexOf('.'))) + 1));
      }
    }
    return !isMissing(link) && found(link).header(VERSION).equals(Optional.of(id))
        ? link.header(DELETE_AT)
        : Optional.empty();
  }

  private Reply link(ObjectRef object) throws SourceFault {
    return send(Read.HEAD, path(object) + AS_STORED, newest(Optional.empty()));
  }

  private boolean wouldBeCurrent(ObjectRef object, String id) throws SourceFault {
    List<ListedVersion> newest =
        versionsOf(object.bucket(), object.name(), VersionMarker.START, NEWEST).versions();
    return Stream.concat(newest.stream().filter(ListedVersion::latest), newest.stream())
        .findFirst()
        .flatMap(ListedVersion::id)
        .equals(Optional.of(id));
  }

  @Override
  public Map<String, String> tags(SourceVersion version) {
    return Map.of();
  }

  @Override
  public boolean hasAcls(String bucket) {
    return false;
  }

  /// A store that also speaks S3 can have private objects in a public container. Swift's API shows
  /// that only by refusing a stranger.
  @Override
  public Optional<SourceAcl> acl(SourceVersion version) throws SourceFault {
    String container = storageUrl.getRawPath() + path(version.bucket());
    Boolean known = isPublic.getIfPresent(container);
    if (known == null) {
      known = bucketHeaders(version.bucket()).getOr("X-Container-Read", "").contains(".r:*");
      isPublic.put(container, known);
    }
    return known && List.of(401, 403).contains(statusWithoutToken(version.ref(), new Headers()))
        ? Optional.of(new SourceAcl("", List.of()))
        : Optional.empty();
  }

  /// StaticWeb redirects a stranger who asks for the container.
  @Override
  public boolean allowsAnonymous(ObjectRef object, Headers headers) throws SourceFault {
    int status = statusWithoutToken(object, headers);
    return status / 100 == 2 || (status == 301 && object.name().isEmpty());
  }

  private int statusWithoutToken(ObjectRef object, Headers headers) throws SourceFault {
    String below = object.name().isEmpty() ? path(object.bucket()) : path(object) + AS_STORED;
    return session.statusWithoutToken(storageUrl, storageUrl.getRawPath() + below, headers);
  }

  @Override
  public void mustShowLocks(SourceVersion version) {}

  @Override
  public List<SourcePart> parts(SourceVersion version) {
    return List.of();
  }

  @Override
  public boolean isMinio() {
    return false;
  }

  @Override
  public Optional<byte[]> export(MinioExport export) {
    return Optional.empty();
  }

  private Reply send(Read read, ObjectRef object, Query query, Optional<ByteRange> range)
      throws SourceFault {
    Reply reply =
        send(read, path(object) + query.and("version-id", object.id().orElse("")), newest(range));
    if (isMissing(reply)) {
      // Fails if the whole container is missing.
      bucketHeaders(object.bucket());
      throw reply.fault(Kind.NO_SUCH_KEY, "there is no such object");
    }
    if (reply.status() == 400
        && object.id().filter(id -> !id.equals(ListedVersion.NULL)).isPresent()
        && !bucketHeaders(object.bucket()).contains("X-Versions-Enabled")) {
      throw reply.fault(Kind.NO_SUCH_KEY, "the container has no versions");
    }
    if (reply.status() == 416) {
      throw reply.fault(Kind.CHANGED, "the object has become shorter");
    }
    return found(reply);
  }

  private Reply send(Read read, String below, Headers headers) throws SourceFault {
    return session.send(read, storageUrl, storageUrl.getRawPath() + below, headers);
  }

  private static Reply found(Reply reply) throws SourceFault {
    if (isMissing(reply)) {
      throw reply.fault(Kind.NO_SUCH_BUCKET, "there is no such account or container");
    }
    if (!reply.isSuccess()) {
      throw reply.unexpected(
          reply.status() == 401 || reply.status() == 403
              ? "the user may not read this"
              : "Swift has not served the request");
    }
    return reply;
  }

  /// A 404 without a transaction id may come from a load balancer.
  private static boolean isMissing(Reply reply) {
    return (reply.status() == 404 || reply.status() == 410)
        && reply.header("X-Trans-Id").isPresent();
  }

  private static Headers newest(Optional<ByteRange> range) {
    return SourceHttp.asking(range).set("X-Newest", "true");
  }

  private static String path(String bucket) {
    return "/" + PercentCoding.encode(bucket);
  }

  private static String path(ObjectRef object) {
    return path(object.bucket()) + "/" + PercentCoding.encodePath(object.name());
  }
}
