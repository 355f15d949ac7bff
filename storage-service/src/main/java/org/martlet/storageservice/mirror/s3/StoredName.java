package org.martlet.storageservice.mirror.s3;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.TagText;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.s3.ObjectRefusal;
import org.martlet.remote.s3.S3Bucket;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.likeness.Aspect;
import org.martlet.storageservice.likeness.Likeness;
import org.martlet.storageservice.mirror.LocalVersions;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Retention;

/// A name on this cluster's devices. S3 has no links and no manifests, so those give their content.
record StoredName(LocalVersions records, Objects objects, Mirror sending) implements NameHere {
  private static final int NEWEST = 100;
  private static final long LEAST_PART = 5L << 20;
  private static final long USUAL_PART = 64L << 20;
  private static final long LARGEST_PUT = 5L << 30;
  private static final int MAX_PARTS = 10_000;
  static final String USERS = "x-object-meta-";
  private static final Set<String> STANDARD =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-type",
          "expires",
          "x-amz-website-redirect-location");

  /// The bytes of one request.
  ///
  /// @param md5 empty if it is not stored
  record Slice(Optional<String> md5, Opener body) {}

  interface Opener {
    Body open() throws InterruptedException;
  }

  @Override
  public ObjectHead look(Optional<VersionId> version) throws InterruptedException {
    return records.look(version);
  }

  @Override
  public void note(Mirror mirror, ObjectHead seen, SentNote note) throws InterruptedException {
    records.note(mirror, seen, note);
  }

  @Override
  public List<VersionId> newestBodies() throws InterruptedException {
    String name = String.valueOf(records.path().object());
    List<S3Row> rows = new ArrayList<>();
    records
        .containers()
        .versionRows(
            records.caller(),
            UploadNames.bucketOf(records.path()),
            ListingPart.first(NEWEST).withPrefix(name).before(name + '\1'),
            "")
        .read(rows::add);
    return rows.stream()
        .filter(row -> !row.isDeletion())
        .map(row -> VersionId.parse(row.version()))
        .toList();
  }

  /// The first object whose name continues this one with a slash.
  Optional<String> firstBelow() throws InterruptedException {
    List<S3Row> rows = new ArrayList<>();
    records
        .containers()
        .versionRows(
            records.caller(),
            UploadNames.bucketOf(records.path()),
            ListingPart.first(NEWEST).withPrefix(records.path().object() + "/"),
            "")
        .read(rows::add);
    return rows.stream().filter(row -> !row.isDeletion()).map(S3Row::name).findFirst();
  }

  @Override
  public Outgoing describe(ObjectHead head, MirrorRule rule) throws InterruptedException {
    VersionContent content = content(head);
    long size = content.payload().size();
    String etag = content.payload().etag();
    boolean isSealed = content.sealing() != VersionContent.Sealing.NONE;
    if (content.refers()) {
      Found found = resolve(Reading.head().withVersion(head.version()));
      found.discard();
      size =
          found
              .head()
              .size()
              .orElseThrow(() -> new ObjectRefusal("It has too many segments to tell its size."));
      etag = found.head().etag();
      isSealed = isSealed || objects.hasEncryptedContent(records.caller(), found);
      if (size == 0 && content.metadata().containsKey(VersionContent.SEGMENTS)) {
        throw new ObjectRefusal("It has no segments yet. Retry when they are uploaded.");
      }
    }
    Map<String, String> tags = TagText.parse(head.register(Register.TAGS));
    Optional<Retention> retention =
        Retention.parse(head.register(Register.RETENTION))
            .filter(kept -> kept.until() > records.caller().at().getEpochSecond());
    boolean isHeld = head.register(Register.LEGAL_HOLD).equals("ON");
    Headers attributes = new Headers();
    content.metadata().forEach(attributes::set);
    Likeness original =
        Likeness.UNKNOWN
            .withSize(size)
            .withEtag(etag)
            .withHeaders(attributes)
            .withTags(tags)
            .withAcl(head.register(Register.ACL))
            .withRetention(retention)
            .withLegalHold(isHeld)
            .withEncryption(isSealed)
            .withChecksum(content.payload().checksum());
    return new Outgoing(
        head.version(),
        size,
        etag,
        fields(content),
        tags,
        retention,
        isHeld,
        storage(content, isSealed, rule),
        checksum(content),
        content.refers() ? original.notKnowing(Aspect.ETAG) : original);
  }

  private VersionContent content(ObjectHead head) throws InterruptedException {
    try {
      VersionContent content =
          records.describe(head.version(), head).content().orElseThrow(S3Delivery::changed);
      if (content.sealing() == VersionContent.Sealing.CUSTOMER_KEY) {
        throw new ObjectRefusal(
            "It is encrypted with a customer-provided key (SSE-C), which the cluster does not have.");
      }
      return content;
    } catch (KeyFailure key) {
      throw key.reason() == KeyFailure.Reason.LOST
          ? new ObjectRefusal(String.valueOf(key.text()))
          : key;
    }
  }

  private static boolean isOnePut(VersionContent content) {
    return !content.refers()
        && content.payload().form() == VersionContent.Form.WHOLE
        && content.payload().size() <= LARGEST_PUT;
  }

  private static SortedMap<String, String> fields(VersionContent content) {
    SortedMap<String, String> fields = new TreeMap<>();
    content
        .metadata()
        .forEach(
            (name, value) -> {
              if (name.startsWith(USERS)) {
                fields.put("x-amz-meta-" + name.substring(USERS.length()), value);
              } else if (STANDARD.contains(name)) {
                fields.put(name, value);
              }
            });
    return fields;
  }

  private static Headers storage(VersionContent content, boolean isSealed, MirrorRule rule) {
    boolean hasKms = content.sealing() == VersionContent.Sealing.KMS;
    Headers headers = isSealed ? S3Bucket.encryption(hasKms ? rule.kmsKey() : "") : new Headers();
    return rule.storageClass().isEmpty()
        ? headers
        : headers.set("x-amz-storage-class", rule.storageClass());
  }

  private static Optional<Map.Entry<String, String>> checksum(VersionContent content) {
    String[] checksum = content.payload().checksum().split(" ");
    return isOnePut(content) && checksum.length == 3
        ? Optional.of(Map.entry("x-amz-checksum-" + FieldName.lower(checksum[0]), checksum[2]))
        : Optional.empty();
  }

  /// The content, in the parts of its upload if S3 allows their sizes: they give the same ETag.
  List<Slice> slices(Outgoing version) throws InterruptedException {
    VersionId id = version.version();
    VersionContent content = content(look(Optional.of(id)));
    if (isOnePut(content)) {
      return List.of(new Slice(Optional.of(version.etag()), () -> records.open(id)));
    }
    if (content.payload().form() == VersionContent.Form.PARTS) {
      List<ManifestEntry.Segment> parts = records.parts(id);
      if (!parts.isEmpty()
          && parts.stream().limit(parts.size() - 1L).allMatch(part -> part.size() >= LEAST_PART)) {
        return parts.stream()
            .map(part -> new Slice(Optional.of(part.hash()), () -> records.openPart(part)))
            .toList();
      }
    }
    long each = Math.max(USUAL_PART, Math.ceilDiv(version.size(), MAX_PARTS));
    return LongStream.range(0, Math.max(1, Math.ceilDiv(version.size(), each)))
        .mapToObj(
            n ->
                new Slice(
                    Optional.empty(),
                    () -> open(version, n * each, Math.min(version.size(), (n + 1) * each))))
        .toList();
  }

  private Body open(Outgoing version, long start, long end) throws InterruptedException {
    if (start == end) {
      return Body.empty();
    }
    Found found =
        resolve(
            Reading.content().withVersion(version.version()).withRange(new ByteRange(start, end)));
    if (found.body().length() != end - start) {
      found.discard();
      throw S3Delivery.changed();
    }
    return found.body();
  }

  private Found resolve(Reading how) throws InterruptedException {
    try {
      return objects.read(
          new ConfinedCaller(
              records.caller().transactionId(),
              records.caller().at(),
              UploadNames.bucketOf(records.path()),
              sending),
          records.path(),
          how);
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.UNAVAILABLE) {
        throw failure;
      }
      throw new ObjectRefusal(
          "Its target or a segment is missing, has changed, or is outside the rules' prefixes in the bucket and its container of segments.");
    }
  }
}
