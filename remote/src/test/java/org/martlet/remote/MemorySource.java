package org.martlet.remote;

import com.google.common.hash.Hashing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.SourceFault.Kind;

/// A source in memory. Tests fill it, and make it fail.
public final class MemorySource implements Source {
  private final Api api;
  private final String account;
  private final Map<String, MemorySource> accounts;
  private final Headers accountHeaders = new Headers();
  private final NavigableMap<String, Bucket> buckets =
      new ConcurrentSkipListMap<>(RowNames::compare);
  public final Map<MinioExport, byte[]> exports = new ConcurrentHashMap<>();

  /// Counts listings, descriptions and downloads.
  public final AtomicInteger requests = new AtomicInteger();

  public volatile boolean isMinio;
  public volatile Hook beforeRequest = () -> {};

  /// May block, or fail.
  public interface Hook {
    void run() throws SourceFault;
  }

  public MemorySource(Api api) {
    this(api, "AUTH_test", new ConcurrentSkipListMap<>());
    accounts.put(account, this);
  }

  private MemorySource(Api api, String account, Map<String, MemorySource> accounts) {
    this.api = api;
    this.account = account;
    this.accounts = accounts;
  }

  /// A version, whose fields a test may set.
  public static final class Stored {
    public String id;
    public Instant modified;

    /// Null for a delete marker.
    public byte[] body;

    public String etag = "";
    public Map<String, String> headers = Map.of("content-type", "application/octet-stream");
    public Map<String, String> metadata = Map.of();
    public SourceVersion.Details details = SourceVersion.S3.PLAIN;
    public Map<String, String> tags = Map.of();
    public Optional<SourceAcl> acl = Optional.empty();
    public List<SourcePart> parts = List.of();
    public boolean unreadable;

    /// What a plain request gets in place of a manifest or a symlink; null for 404.
    public Stored followed = this;

    /// Whether it is listed, but reads find nothing.
    public boolean unserved;

    /// Whether reads find it, but listings do not.
    public boolean unlisted;

    /// Makes it a multipart upload, with the ETag of one.
    @SuppressWarnings("deprecation")
    public Stored inParts(int... sizes) {
      var sum = Hashing.md5().newHasher();
      int at = 0;
      for (int size : sizes) {
        sum.putBytes(Hashing.md5().hashBytes(body, at, size).asBytes());
        at += size;
      }
      etag = sum.hash() + "-" + sizes.length;
      parts = Arrays.stream(sizes).mapToObj(size -> new SourcePart(size, Map.of())).toList();
      return this;
    }
  }

  public final class Bucket {
    public final Headers headers = new Headers();
    public final Map<BucketSetting, String> settings = new ConcurrentHashMap<>();
    private final NavigableMap<String, List<Stored>> names =
        new ConcurrentSkipListMap<>(RowNames::compare);

    /// Adds the newest version, in place of one with the same id.
    @SuppressWarnings("deprecation")
    public Stored put(String name, String id, Instant modified, byte[] body) {
      Stored stored = new Stored();
      stored.id = id;
      stored.modified = modified;
      stored.body = body;
      if (body != null) {
        stored.etag = Hashing.md5().hashBytes(body).toString();
      }
      if (api == Api.SWIFT) {
        stored.details =
            new SourceVersion.Swift(
                Timestamp.of(modified), Optional.empty(), new SourceVersion.Plain());
      }
      remove(name, id);
      names.get(name).addFirst(stored);
      return stored;
    }

    public void putMarker(String name, String id, Instant modified) {
      put(name, id, modified, null);
    }

    public void remove(String name, String id) {
      names
          .computeIfAbsent(name, absent -> new CopyOnWriteArrayList<>())
          .removeIf(stored -> stored.id.equals(id));
    }
  }

  /// The bucket, which is made if it is missing.
  public Bucket bucket(String name) {
    return buckets.computeIfAbsent(name, absent -> new Bucket());
  }

  public void removeBucket(String name) {
    buckets.remove(name);
  }

  @Override
  public Api api() {
    return api;
  }

  @Override
  public List<String> accounts() {
    return api == Api.S3
        ? List.of()
        : accounts.keySet().stream()
            .sorted(Comparator.comparing(name -> !name.equals(account)))
            .toList();
  }

  @Override
  public MemorySource account(String name) {
    return api == Api.S3
        ? this
        : accounts.computeIfAbsent(name, absent -> new MemorySource(api, name, accounts));
  }

  @Override
  public Headers accountHeaders() {
    return accountHeaders;
  }

  @Override
  public List<SourceBucket> buckets(String after) throws SourceFault {
    beforeRequest.run();
    return buckets.tailMap(after, false).keySet().stream()
        .limit(MAX_PAGE)
        .map(
            name ->
                new SourceBucket(
                    name, Optional.empty(), OptionalLong.empty(), OptionalLong.empty()))
        .toList();
  }

  @Override
  public Headers bucketHeaders(String bucket) throws SourceFault {
    return asked(bucket).headers;
  }

  @Override
  public Optional<String> setting(String bucket, BucketSetting setting) throws SourceFault {
    return Optional.ofNullable(asked(bucket).settings.get(setting));
  }

  @Override
  public ObjectPage objects(String bucket, String prefix, String delimiter, String after, int limit)
      throws SourceFault {
    VersionPage page =
        list(asked(bucket), prefix, delimiter, VersionMarker.after(after), limit, false);
    return new ObjectPage(page.versions(), page.prefixes(), page.next().map(VersionMarker::name));
  }

  @Override
  public VersionPage versions(
      String bucket, String prefix, String delimiter, VersionMarker after, int limit)
      throws SourceFault {
    return list(asked(bucket), prefix, delimiter, after, limit, true);
  }

  private static VersionPage list(
      Bucket bucket, String prefix, String delimiter, VersionMarker after, int limit, boolean all) {
    List<ListedVersion> versions = new ArrayList<>();
    List<String> prefixes = new ArrayList<>();
    VersionMarker last = after;
    for (var entry : bucket.names.tailMap(after.name(), after.id().isPresent()).entrySet()) {
      String name = entry.getKey();
      List<Stored> stack = name.startsWith(prefix) ? List.copyOf(entry.getValue()) : List.of();
      int cut = delimiter.isEmpty() ? -1 : name.indexOf(delimiter, prefix.length());
      String common = cut < 0 ? null : name.substring(0, cut + delimiter.length());
      int from =
          name.equals(after.name())
              ? stack.stream().map(stored -> stored.id).toList().indexOf(after.id().orElseThrow())
                  + 1
              : 0;
      for (int i = from; i < stack.size(); i++) {
        Stored stored = stack.get(i);
        boolean marker = stored.body == null;
        if (stored.unlisted
            || (!all && (i > 0 || marker))
            || (common != null && RowNames.compare(common, last.name()) <= 0)) {
          break;
        }
        if (versions.size() + prefixes.size() == limit) {
          return new VersionPage(versions, prefixes, Optional.of(last));
        }
        if (common != null) {
          prefixes.add(common);
          last = VersionMarker.after(common);
        } else {
          last = new VersionMarker(name, all ? Optional.of(stored.id) : Optional.empty());
          versions.add(
              new ListedVersion(
                  name,
                  last.id(),
                  i == 0,
                  marker,
                  stored.modified,
                  stored.etag,
                  marker ? 0 : stored.body.length,
                  stored.details instanceof SourceVersion.S3 s3 ? s3.storageClass() : ""));
        }
      }
    }
    return new VersionPage(versions, prefixes, Optional.empty());
  }

  @Override
  public SourceVersion describe(ObjectRef object) throws SourceFault {
    try (Download download = open(object, Optional.empty())) {
      return download.version();
    }
  }

  @Override
  public Download open(ObjectRef object, Optional<ByteRange> range) throws SourceFault {
    Stored stored = find(asked(object.bucket()), object);
    if (stored.unserved) {
      throw new SourceFault(SourceFault.Kind.NO_SUCH_KEY, "got 404");
    }
    Instant modified =
        api == Api.S3 ? Instant.ofEpochSecond(stored.modified.getEpochSecond()) : stored.modified;
    return new Download(
        new SourceVersion(
            object.bucket(),
            object.name(),
            stored.id,
            modified,
            stored.etag,
            stored.body.length,
            stored.headers,
            stored.metadata,
            stored.details),
        Body.of(
            range
                .map(part -> Arrays.copyOfRange(stored.body, (int) part.start(), (int) part.end()))
                .orElse(stored.body)));
  }

  @Override
  public Map<String, String> tags(SourceVersion version) throws SourceFault {
    return find(existing(version.bucket()), version.ref()).tags;
  }

  @Override
  public boolean hasAcls(String bucket) {
    return api == Api.S3;
  }

  @Override
  public Optional<SourceAcl> acl(SourceVersion version) throws SourceFault {
    return find(existing(version.bucket()), version.ref()).acl;
  }

  @Override
  public boolean allowsAnonymous(ObjectRef object, Headers headers) {
    return true;
  }

  @Override
  public void mustShowLocks(SourceVersion version) {}

  @Override
  public List<SourcePart> parts(SourceVersion version) throws SourceFault {
    return find(existing(version.bucket()), version.ref()).parts;
  }

  @Override
  public boolean isMinio() {
    return isMinio;
  }

  @Override
  public Optional<byte[]> export(MinioExport export) {
    return Optional.ofNullable(exports.get(export));
  }

  private Bucket asked(String name) throws SourceFault {
    requests.incrementAndGet();
    beforeRequest.run();
    return existing(name);
  }

  private Bucket existing(String name) throws SourceFault {
    return Optional.ofNullable(buckets.get(name))
        .orElseThrow(() -> new SourceFault(Kind.NO_SUCH_BUCKET, "no bucket " + name));
  }

  private static Stored find(Bucket bucket, ObjectRef object) throws SourceFault {
    Stored found =
        bucket.names.getOrDefault(object.name(), List.of()).stream()
            .filter(stored -> object.id().map(stored.id::equals).orElse(true))
            .findFirst()
            .filter(stored -> stored.body != null)
            .map(stored -> object.followed() ? stored.followed : stored)
            .orElseThrow(() -> new SourceFault(Kind.NO_SUCH_KEY, "no object " + object.name()));
    if (found.unreadable) {
      throw new SourceFault(Kind.UNREADABLE, object.name() + " needs its client's key");
    }
    if (!object.etag().map(found.etag::equals).orElse(true)) {
      throw new SourceFault(Kind.CHANGED, object.name() + " has changed");
    }
    return found;
  }
}
