package org.martlet.remote.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.config.Secret;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.remote.BucketSetting;
import org.martlet.remote.Download;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.MinioExport;
import org.martlet.remote.ObjectPage;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Remote;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.ReplicationKey;
import org.martlet.remote.Source;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceBucket;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.remote.wire.Pages;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Read;
import org.martlet.remote.wire.Reply;
import org.martlet.remote.wire.SourceHttp;

/// A store that is read by the S3 API. It remembers what the store lacks, and does not ask again.
public final class S3Source implements Source {
  private static final Pattern MULTIPART = Pattern.compile(".+-([1-9]\\d{0,3}|10000)");

  static final Pattern UNCLEAN = Pattern.compile("//|/\\.\\.?(/|\\z)");

  private final RemoteKind kind;
  private final Secret secret;
  private final S3Requests requests;
  private final S3Listings listings;
  private final Cache<String, Boolean> hasAcls =
      CacheBuilder.newBuilder().maximumSize(10_000).expireAfterWrite(Duration.ofMinutes(5)).build();
  private final Cache<String, Boolean> showsLocks =
      CacheBuilder.newBuilder().maximumSize(10_000).expireAfterWrite(Duration.ofMinutes(5)).build();
  private final Cache<String, Boolean> showsTags =
      CacheBuilder.newBuilder().maximumSize(10_000).expireAfterWrite(Duration.ofMinutes(5)).build();
  private volatile boolean refusesVersionIds;

  public S3Source(Remote remote, SourceHttp http, InstantSource clock) {
    this.kind = remote.kind();
    this.secret = new Secret(remote.access().secret());
    this.requests = new S3Requests(remote, http, clock);
    this.listings = new S3Listings(requests, kind, remote.access().buckets());
  }

  /// Finds out kind and region from the list of buckets, or else from the first named bucket.
  public static Remote discover(RemoteAccess access, SourceHttp http, InstantSource clock)
      throws SourceFault {
    String endpoint = RemoteAccess.parse(access.url()).toString();
    S3Requests requests =
        new S3Requests(
            new Remote(
                RemoteKind.S3, endpoint, access.region().orElse(S3Signer.DEFAULT_REGION), access),
            http,
            clock);
    S3Listings listings = new S3Listings(requests, RemoteKind.S3, List.of());
    Reply reply = listings.bucketPage("");
    if (!reply.isSuccess() && !access.buckets().isEmpty()) {
      reply = listings.tried(access.buckets().getFirst());
    }
    if (!reply.isSuccess()) {
      ErrorReply error = ErrorReply.of(reply);
      throw error.code().equals("AccessDenied")
          ? reply.fault(
              SourceFault.Kind.REFUSED,
              "AccessDenied. If the key may not list the buckets, name them with --bucket")
          : error.fault();
    }
    return new Remote(
        kindOf(reply),
        endpoint,
        reply
            .header("x-amz-bucket-region")
            .filter(region -> region.matches(RemoteAccess.REGION))
            .orElse(requests.region()),
        reply.header(ReplicationKey.OFFER).isPresent() ? ReplicationKey.from(access) : access);
  }

  private static RemoteKind kindOf(Reply buckets) throws SourceFault {
    String root = S3Listings.listsObjects(buckets) ? "ListBucketResult" : "ListAllMyBucketsResult";
    Element list = buckets.parse(reply -> Element.document(reply.content()).one(root));
    String server = buckets.header("Server").orElse("").toLowerCase(Locale.ROOT);
    if (server.startsWith("martlet") || buckets.header(ReplicationKey.OFFER).isPresent()) {
      return RemoteKind.MARTLET;
    }
    if (server.startsWith("seaweedfs")) {
      return RemoteKind.SEAWEEDFS;
    }
    // A reverse proxy replaces the header, but every MinIO names the same owner.
    boolean ofMinio =
        list.all("Owner")
            .anyMatch(
                owner ->
                    owner
                        .text("ID")
                        .orElse("")
                        .equals(
                            "02d6176db174dc93cb1b899f7c6078f08654445fe8cf1b6ce98d8855f66bdbf4"));
    return ofMinio || server.startsWith("minio") ? RemoteKind.MINIO : RemoteKind.S3;
  }

  @Override
  public Api api() {
    return Api.S3;
  }

  @Override
  public List<String> accounts() {
    return List.of();
  }

  @Override
  public Source account(String name) {
    return this;
  }

  @Override
  public Headers accountHeaders() {
    return new Headers();
  }

  @Override
  public List<SourceBucket> buckets(String after) throws SourceFault {
    return listings.buckets(after);
  }

  @Override
  public Headers bucketHeaders(String bucket) throws SourceFault {
    Reply reply = requests.send(Read.HEAD, bucket, "", Query.NONE, new Headers());
    if (!reply.isSuccess()) {
      // Only a GET tells the reason.
      reply = requests.get(bucket, Query.NONE.and("max-keys", "1"));
    }
    if (!reply.isSuccess()) {
      throw ErrorReply.of(reply).fault();
    }
    return reply.headers();
  }

  @Override
  public Optional<String> setting(String bucket, BucketSetting setting) throws SourceFault {
    Reply reply = requests.get(bucket, Query.flag(setting.parameter()));
    if (reply.isSuccess()) {
      // A store that does not know the parameter lists the bucket.
      String text = new String(reply.content(), UTF_8);
      return text.isBlank() || (text.startsWith("<") && text.contains("<ListBucketResult"))
          ? Optional.empty()
          : Optional.of(text);
    }
    if (reply.status() == 404
        && reply.content().length == 0
        && (setting == BucketSetting.CORS || setting == BucketSetting.LIFECYCLE)) {
      // Garage sends no code here.
      bucketHeaders(bucket);
      return Optional.empty();
    }
    ErrorReply error = ErrorReply.of(reply);
    boolean isUnset =
        (reply.status() == 404 || reply.status() == 405)
            && !error.code().isEmpty()
            && !error.code().equals("NoSuchBucket");
    if (isUnset || error.isNotImplemented()) {
      return Optional.empty();
    }
    throw error.fault();
  }

  @Override
  public ObjectPage objects(String bucket, String prefix, String delimiter, String after, int limit)
      throws SourceFault {
    if (kind == RemoteKind.SEAWEEDFS) {
      return new SeaweedListing(requests, bucket, delimiter).objects(prefix, after, limit);
    }
    return Pages.ofObjects(
        listings.objects(bucket, prefix, delimiter, after, limit, Optional.empty()));
  }

  @Override
  public VersionPage versions(
      String bucket, String prefix, String delimiter, VersionMarker after, int limit)
      throws SourceFault {
    if (kind == RemoteKind.SEAWEEDFS) {
      return new SeaweedListing(requests, bucket, delimiter).versions(prefix, after, limit);
    }
    return listings.versions(bucket, prefix, delimiter, after, limit);
  }

  @Override
  public SourceVersion describe(ObjectRef object) throws SourceFault {
    Reply head = send(Read.HEAD, object, Query.NONE, pinned(object, Optional.empty()));
    if (Response.isServerError(head.status())) {
      throw head.unexpected("the source fails");
    }
    // Only a GET tells why a HEAD was refused.
    try (Download found =
        head.isSuccess()
            ? download(head, Read.HEAD, object, Optional.empty())
            : open(object, Optional.empty())) {
      return found.version();
    }
  }

  @Override
  public Download open(ObjectRef object, Optional<ByteRange> range) throws SourceFault {
    return download(
        send(Read.STREAM, object, Query.NONE, pinned(object, range)), Read.STREAM, object, range);
  }

  private Download download(Reply reply, Read read, ObjectRef object, Optional<ByteRange> range)
      throws SourceFault {
    if (!reply.isSuccess()) {
      throw ErrorReply.of(reply).fault(object);
    }
    if (kind == RemoteKind.SEAWEEDFS && isNoObject(reply, read, object)) {
      throw reply.fault(
          SourceFault.Kind.NO_SUCH_KEY, "it is a directory, or another name's object");
    }
    if (kind == RemoteKind.S3 && reply.header("Seaweed-X-Amz-ETag").isPresent()) {
      throw reply.fault(
          SourceFault.Kind.REFUSED,
          "this is a SeaweedFS whose Server header is hidden; add the remote again, without the reverse proxy");
    }
    return reply.download(object, sent -> ObjectReplies.version(sent, read, object, range));
  }

  /// SeaweedFS also serves directories, and takes `a//b` and `x/../a/b` for `a/b`.
  private boolean isNoObject(Reply reply, Read read, ObjectRef object) throws SourceFault {
    return UNCLEAN.matcher("/" + object.name()).find()
        || reply.header("ETag").orElse("").endsWith("-0\"")
        || (read == Read.STREAM
            && reply.body().length() == 0
            && send(Read.HEAD, object, Query.NONE, new Headers()).status() == 404);
  }

  /// S3 hides the number of tags from a key that may not read them. So a count of zero is believed
  /// only after the bucket has answered a request for tags.
  @Override
  public Map<String, String> tags(SourceVersion version) throws SourceFault {
    if (version.details() instanceof SourceVersion.S3 s3
        && s3.tagCount().equals(OptionalInt.of(0))
        && showsTags.getIfPresent(version.bucket()) != null) {
      return Map.of();
    }
    Map<String, String> tags =
        subresource(version, "tagging", ObjectReplies::tags).orElse(Map.of());
    showsTags.put(version.bucket(), true);
    return tags;
  }

  @Override
  public Optional<SourceAcl> acl(SourceVersion version) throws SourceFault {
    if (!hasAcls(version.bucket())) {
      return Optional.empty();
    }
    Optional<SourceAcl> acl = subresource(version, "acl", ObjectReplies::acl);
    if (acl.isEmpty()) {
      hasAcls.put(version.bucket(), false);
    }
    return acl;
  }

  @Override
  public boolean hasAcls(String bucket) throws SourceFault {
    if (kind == RemoteKind.MINIO) {
      return false;
    }
    Boolean known = hasAcls.getIfPresent(bucket);
    if (known == null) {
      Reply reply = requests.get(bucket, Query.flag(BucketSetting.OWNERSHIP_CONTROLS.parameter()));
      if (Response.isServerError(reply.status())) {
        throw ErrorReply.of(reply).fault();
      }
      known = !new String(reply.content(), UTF_8).contains("<ObjectOwnership>BucketOwnerEnforced<");
      hasAcls.put(bucket, known);
    }
    return known;
  }

  /// The ETag must match: a log-in page or another account's bucket may respond in its place.
  @Override
  public boolean allowsAnonymous(ObjectRef object, Headers headers) throws SourceFault {
    String bucket = object.bucket();
    if (object.name().isEmpty()) {
      Query first = Query.NONE.and("list-type", "2").and("max-keys", "1");
      Reply page = requests.sendAnonymously(Read.DOCUMENT, bucket, "", first, headers);
      return page.isSuccess() && S3Listings.listsObjects(page);
    }
    // Some stores show strangers a version only while it is current, and not by its id.
    for (String id : Stream.of("", object.id().orElse("")).distinct().toList()) {
      Query query = Query.NONE.and("versionId", id);
      Reply head = requests.sendAnonymously(Read.HEAD, bucket, object.name(), query, headers);
      if (head.isSuccess() && head.header("ETag").map(Reply::unquoted).equals(object.etag())) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void mustShowLocks(SourceVersion version) throws SourceFault {
    if (showsLocks.getIfPresent(version.bucket()) != null) {
      return;
    }
    for (String lock : List.of("retention", "legal-hold")) {
      Reply reply = send(Read.DOCUMENT, version.ref(), Query.flag(lock), new Headers());
      if (reply.status() == 403) {
        throw reply.fault(
            SourceFault.Kind.REFUSED,
            "locks would be lost; allow the remote's key s3:GetObjectRetention and s3:GetObjectLegalHold");
      }
      if (!reply.isSuccess() && !Set.of(400, 404, 405, 501).contains(reply.status())) {
        throw ErrorReply.of(reply).fault();
      }
    }
    showsLocks.put(version.bucket(), true);
  }

  /// Empty if the store does not implement it.
  private <T> Optional<T> subresource(SourceVersion version, String name, Function<Reply, T> parser)
      throws SourceFault {
    Reply reply = send(Read.DOCUMENT, version.ref(), Query.flag(name), new Headers());
    if (reply.isSuccess()) {
      return Optional.of(reply.parse(parser));
    }
    ErrorReply error = ErrorReply.of(reply);
    if (error.isNotImplemented()) {
      return Optional.empty();
    }
    throw error.fault(version.ref());
  }

  /// Asks for each part: GetObjectAttributes lists them at Amazon only if they have checksums.
  @Override
  public List<SourcePart> parts(SourceVersion version) throws SourceFault {
    Matcher multipart = MULTIPART.matcher(version.etag());
    int count = multipart.matches() ? Integer.parseInt(multipart.group(1)) : 0;
    List<SourcePart> parts = new ArrayList<>();
    long left = version.size();
    // SeaweedFS ignores the number in a HEAD.
    Read read = kind == RemoteKind.SEAWEEDFS ? Read.STREAM : Read.HEAD;
    while (parts.size() < count && left >= 0) {
      Reply reply =
          send(
              read,
              version.ref(),
              Query.NONE.and("partNumber", String.valueOf(parts.size() + 1)),
              pinned(version.ref(), Optional.empty()));
      reply.body().close();
      if (Set.of(400, 404, 412, 416, 501).contains(reply.status())) {
        // Fails if the reason is the object, and not the part.
        describe(version.ref());
        return List.of();
      }
      if (!reply.isSuccess()) {
        throw reply.unexpected("a part cannot be described");
      }
      parts.add(reply.parse(ObjectReplies::part));
      left -= parts.getLast().size();
    }
    return left == 0 ? parts : List.of();
  }

  @Override
  public boolean isMinio() {
    return kind == RemoteKind.MINIO;
  }

  @Override
  public Optional<byte[]> export(MinioExport export) throws SourceFault {
    if (kind != RemoteKind.MINIO) {
      return Optional.empty();
    }
    String path =
        switch (export) {
          case IAM -> "admin/v3/export-iam";
          case BUCKET_METADATA -> "admin/v3/export-bucket-metadata";
        };
    Reply reply = requests.send(Read.ARCHIVE, "minio", path, Query.NONE, new Headers());
    if (reply.status() / 100 == 4 && reply.status() != 429) {
      throw reply.fault(
          SourceFault.Kind.REFUSED,
          "the export needs an administrator's key, and a MinIO that has it");
    }
    if (!reply.isSuccess()) {
      throw reply.unexpected("the export has failed");
    }
    return Optional.of(reply.parse(sent -> ExportFilter.without(secret, sent.content())));
  }

  private static Headers pinned(ObjectRef object, Optional<ByteRange> range) {
    Headers headers = SourceHttp.asking(range).set("x-amz-checksum-mode", "ENABLED");
    // SeaweedFS would compare with the current version. The response's ETag is checked anyway.
    object
        .etag()
        .filter(etag -> object.id().isEmpty())
        .ifPresent(
            etag -> headers.set("If-Match", '"' + PercentCoding.encodeLatin1(etag, "+/=:") + '"'));
    return headers;
  }

  /// [Reply#download] notices if a store without version ids sends another version.
  private Reply send(Read read, ObjectRef object, Query query, Headers headers) throws SourceFault {
    boolean isFlat = listings.lacksVersions(object.bucket());
    String id =
        object
            .id()
            .filter(given -> !((isFlat || refusesVersionIds) && given.equals(ListedVersion.NULL)))
            .orElse("");
    Reply reply =
        requests.send(read, object.bucket(), object.name(), query.and("versionId", id), headers);
    if (reply.status() == 501 && id.equals(ListedVersion.NULL) && query.equals(Query.NONE)) {
      refusesVersionIds = true;
      return send(read, object, query, headers);
    }
    // Google unpacks such an object for those who do not ask for gzip.
    if (reply.header("x-goog-stored-content-encoding").equals(Optional.of("gzip"))
        && !headers.contains("Accept-Encoding")) {
      reply.body().close();
      return send(read, object, query, headers.copy().set("Accept-Encoding", "gzip"));
    }
    if (isFlat) {
      reply.headers().remove("x-amz-version-id");
    }
    return reply;
  }
}
