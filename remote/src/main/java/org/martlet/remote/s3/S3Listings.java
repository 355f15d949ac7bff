package org.martlet.remote.s3;

import com.google.common.cache.CacheBuilder;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.Source;
import org.martlet.remote.SourceBucket;
import org.martlet.remote.SourceFault;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.remote.wire.Pages;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Reply;

/// Lists buckets, objects and versions.
///
/// - Threads: any; blocks.
final class S3Listings {
  private static final Query BUCKETS = Query.NONE.and("max-buckets", "10000");
  private static final int MAX_BUCKET_PAGES = 1000;

  /// MinIO adds this to the marker of a first page.
  private static final String MINIO_MARK = "[minio_cache:v2,return:]";

  private final S3Requests requests;
  private final RemoteKind kind;
  private final List<String> named;
  private final Set<String> withoutVersions =
      Collections.newSetFromMap(
          CacheBuilder.newBuilder().maximumSize(10_000).<String, Boolean>build().asMap());

  /// @param named the buckets, if the store is not to be asked for them
  S3Listings(S3Requests requests, RemoteKind kind, List<String> named) {
    this.kind = kind;
    this.requests = requests;
    this.named = named;
  }

  /// Whether its objects have been listed in place of versions.
  boolean lacksVersions(String bucket) {
    return withoutVersions.contains(bucket);
  }

  /// Cloudflare's R2 refuses a limit, without which Amazon refuses large accounts.
  Reply bucketPage(String token) throws SourceFault {
    Reply reply = requests.get("", BUCKETS.and("continuation-token", token));
    return reply.status() == 501 || reply.status() == 400
        ? requests.get("", Query.NONE.and("continuation-token", token))
        : reply;
  }

  /// The shortest listing of a bucket.
  @CanIgnoreReturnValue
  Reply tried(String bucket) throws SourceFault {
    Reply reply = requests.get(bucket, Query.NONE.and("list-type", "2").and("max-keys", "1"));
    page(reply, xml -> ListingXml.objects(xml, Query.NONE, Optional.empty()));
    return reply;
  }

  /// S3 cannot begin after a name, and promises no order, so this reads all pages.
  List<SourceBucket> buckets(String after) throws SourceFault {
    NavigableMap<String, SourceBucket> first = new TreeMap<>(RowNames::compare);
    if (!named.isEmpty()) {
      for (String bucket : named) {
        if (RowNames.compare(bucket, after) > 0) {
          tried(bucket);
          first.put(
              bucket,
              new SourceBucket(
                  bucket, Optional.empty(), OptionalLong.empty(), OptionalLong.empty()));
        }
      }
      return List.copyOf(first.values());
    }
    String token = "";
    for (int page = 0; page < MAX_BUCKET_PAGES; page++) {
      Reply reply = bucketPage(token);
      if (!reply.isSuccess()) {
        throw ErrorReply.of(reply).fault();
      }
      token =
          reply.parse(
              sent -> {
                Element list = Element.document(sent.content()).one("ListAllMyBucketsResult");
                list.all("Buckets")
                    .flatMap(all -> all.all("Bucket"))
                    .map(S3Listings::bucket)
                    .forEach(bucket -> first.put(bucket.name(), bucket));
                // R2 pages them as it does objects.
                return list.text(
                        list.text("IsTruncated").isPresent()
                            ? "NextContinuationToken"
                            : "ContinuationToken")
                    .orElse("");
              });
      first.headMap(after, true).clear();
      while (first.size() > Source.MAX_PAGE) {
        first.pollLastEntry();
      }
      if (token.isEmpty()) {
        return List.copyOf(first.values());
      }
    }
    throw new SourceFault(
        SourceFault.Kind.NOT_UNDERSTOOD, "the source's list of buckets does not end");
  }

  private static SourceBucket bucket(Element bucket) {
    return new SourceBucket(
        bucket.required("Name"),
        bucket.text("CreationDate").map(Instant::parse),
        OptionalLong.empty(),
        OptionalLong.empty());
  }

  /// @param id that each object gets
  VersionPage objects(
      String bucket, String prefix, String delimiter, String after, int limit, Optional<String> id)
      throws SourceFault {
    if (isOutside(after, prefix)) {
      return RowNames.compare(after, prefix) < 0
          ? objects(bucket, prefix, delimiter, "", limit, id)
          : Pages.page(List.of(), limit, false);
    }
    Query all = query(Query.NONE.and("list-type", "2"), prefix, delimiter, limit);
    return read(
        query -> page(requests.get(bucket, query), xml -> ListingXml.objects(xml, all, id)),
        all.and("start-after", after),
        VersionMarker.after(after),
        limit,
        marked ->
            all.and(
                "continuation-token",
                Base64.getEncoder()
                    .encodeToString(marked.name().getBytes(StandardCharsets.UTF_8))));
  }

  VersionPage versions(
      String bucket, String prefix, String delimiter, VersionMarker after, int limit)
      throws SourceFault {
    if (isOutside(after.name(), prefix)) {
      return RowNames.compare(after.name(), prefix) < 0
          ? versions(bucket, prefix, delimiter, VersionMarker.START, limit)
          : Pages.page(List.of(), limit, false);
    }
    if (!lacksVersions(bucket)) {
      Query all = query(Query.flag("versions"), prefix, delimiter, limit);
      VersionPage page =
          read(
              query -> versions(bucket, query, all),
              ListingXml.after(all, after),
              after,
              limit,
              marked -> ListingXml.after(all, marked));
      if (!lacksVersions(bucket)) {
        return page;
      }
    }
    return objects(bucket, prefix, delimiter, after.name(), limit, Optional.of(ListedVersion.NULL));
  }

  private Pages.Sent versions(String bucket, Query query, Query all) throws SourceFault {
    Reply reply = requests.get(bucket, query);
    // A store with versions may refuse only these parameters, and must not lose its history by
    // that.
    if ((isNotImplemented(reply) && isNotImplemented(requests.get(bucket, Query.flag("versions"))))
        || listsObjects(reply)) {
      if (reply.isSuccess()) {
        mustHaveNoHistory(bucket, reply);
      }
      withoutVersions.add(bucket);
      return Pages.Sent.NOTHING;
    }
    return page(reply, xml -> ListingXml.versions(xml, all, kind == RemoteKind.S3));
  }

  /// Google answers a request for versions in a form of its own, and so do stores that ignore it.
  static boolean listsObjects(Reply versions) {
    return versions.isSuccess() && Element.isRoot("ListBucketResult", versions.content());
  }

  private void mustHaveNoHistory(String bucket, Reply versions) throws SourceFault {
    Reply setting = requests.get(bucket, Query.flag("versioning"));
    if (!setting.isSuccess() && !ErrorReply.of(setting).isNotImplemented()) {
      throw ErrorReply.of(setting).fault();
    }
    if (setting.isSuccess() && S3Bucket.isEnabled(setting, "VersioningConfiguration", "Status")) {
      throw versions.fault(
          SourceFault.Kind.NOT_UNDERSTOOD,
          "the bucket keeps versions, but does not list them as S3 does. Suspend its versioning to import only the current objects");
    }
  }

  /// After a plain name as the marker, MinIO can report the end too early: it counts names that it
  /// passes over, such as `d-1` before `d/1`. So an end is confirmed with a marker of its own form.
  private VersionPage read(
      Pages.Fetch source,
      Query first,
      VersionMarker after,
      int limit,
      Function<VersionMarker, Query> ofMinio)
      throws SourceFault {
    return Pages.read(
        query -> {
          Pages.Sent sent = source.fetch(query);
          if (kind != RemoteKind.MINIO
              || sent.next().isPresent()
              || after.name().isEmpty()
              || !query.equals(first)) {
            return sent;
          }
          VersionMarker last = sent.entries().isEmpty() ? after : sent.entries().getLast().marker();
          return new Pages.Sent(
              sent.entries(),
              Optional.of(ofMinio.apply(new VersionMarker(last.name() + MINIO_MARK, last.id()))));
        },
        first,
        after,
        limit);
  }

  /// MinIO refuses such a marker, and Garage lists nothing after it.
  private static boolean isOutside(String marker, String prefix) {
    return !marker.isEmpty() && !marker.startsWith(prefix);
  }

  private static boolean isNotImplemented(Reply reply) {
    return !reply.isSuccess() && ErrorReply.of(reply).code().equals("NotImplemented");
  }

  static Pages.Sent page(Reply reply, Function<Element, Pages.Sent> parser) throws SourceFault {
    if (reply.isSuccess() && Element.isRoot("Error", reply.content())) {
      throw reply.fault(SourceFault.Kind.UNAVAILABLE, ErrorReply.of(reply).code());
    }
    if (reply.isSuccess()) {
      return reply.parse(sent -> parser.apply(Element.document(sent.content())));
    }
    ErrorReply error = ErrorReply.of(reply);
    if (error.isImpossibleName()) {
      return Pages.Sent.NOTHING;
    }
    throw error.fault();
  }

  /// Asks for two keys at least: with one, MinIO ends a listing at an object that equals the
  /// prefix.
  static Query query(Query kind, String prefix, String delimiter, int limit) {
    return kind.and("encoding-type", "url")
        .and("prefix", prefix)
        .and("delimiter", delimiter)
        .and("max-keys", String.valueOf(Math.max(2, limit)));
  }
}
