package org.martlet.storageservice;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.S3Etags;
import org.martlet.common.protocol.S3Row;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.WholeListing;
import org.martlet.storageservice.container.WholeListing.Position;
import org.martlet.storageservice.large.DynamicLargeObjects.Prefix;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;

/// Gives the rows of symlinks and dynamic large objects the size and the ETag that a read shows.
///
/// - Rights: a row stays as it is if the caller may not read the target, or list the segments.
/// - Errors: `UNAVAILABLE` if too few servers answer, since a size of 0 would be believed.
/// - Threads: any; blocks.
public final class ListedContent {
  private static final int AT_ONCE = 16;
  private static final int PAGE = 1000;

  /// A row of this age cannot change without getting another date.
  private static final int SETTLED_SECONDS = 60;

  private final Objects objects;
  private final Containers containers;

  /// The hashes of rows whose objects have turned out to be ordinary ones.
  private final Cache<HashCode, Boolean> ordinary =
      CacheBuilder.newBuilder().maximumSize(50_000).build();

  public ListedContent(Objects objects, Containers containers) {
    this.objects = objects;
    this.containers = containers;
  }

  /// Completes rows, and keeps their order. Only those with [S3Row#isIndirect] cost requests.
  public List<S3Row> resolve(Caller caller, ObjectPath bucket, List<S3Row> rows)
      throws InterruptedException {
    Map<S3Row, S3Row> resolved = new ConcurrentHashMap<>();
    FewAtOnce.each(
        rows.stream().filter(S3Row::isIndirect).toList(),
        AT_ONCE,
        row -> {
          ObjectPath path =
              ObjectPath.object(bucket.account(), String.valueOf(bucket.container()), row.name());
          resolved.put(row, resolve(new ListingCaller(caller, path), row));
        });
    return rows.stream()
        .map(row -> row.isIndirect() ? resolved.getOrDefault(row, row) : row)
        .toList();
  }

  private S3Row resolve(ListingCaller caller, S3Row row) throws InterruptedException {
    HashCode key = Hashing.sha256().hashUnencodedChars(caller.listed + " " + row);
    S3Row asListed = row.withContent(row.bytes(), row.etag(), false);
    if (ordinary.getIfPresent(key) != null) {
      return asListed;
    }
    try {
      Found found = head(caller, row);
      Headers attributes = found.attributes();
      if (found.path().equals(caller.listed) && !Attributes.isIndirect(attributes)) {
        if (row.modified() + SETTLED_SECONDS < caller.at().getEpochSecond()) {
          ordinary.put(key, true);
        }
        return asListed;
      }
      // A dynamic large object shows neither size nor ETag without keys, or with too many segments.
      boolean hasSize = attributes.contains("Content-Length");
      String etag = hasSize ? MarkedEtags.of(attributes) : "";
      return row.withContent(
          hasSize
              ? ContainerInfo.number(attributes, "Content-Length")
              : sizeOfSegments(caller, found),
          '"' + (etag.isEmpty() ? S3Etags.marked(row.etag().replace("\"", "")) : etag) + '"',
          true);
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.UNAVAILABLE
          || failure instanceof LostFailure
          || failure instanceof KeyFailure) {
        return row;
      }
      throw failure;
    }
  }

  private Found head(ListingCaller caller, S3Row row) throws InterruptedException {
    Optional<String> version = Optional.of(row.version()).filter(id -> !id.isEmpty());
    Reading how = Reading.head().withVersion(version.map(ObjectVersions::id));
    Found found;
    try {
      found = objects.read(caller, caller.listed, how.withoutCustomerKey());
    } catch (KeyFailure noKey) {
      found = objects.read(caller, caller.listed, how.withoutKeys());
    }
    found.discard();
    return found;
  }

  private long sizeOfSegments(Caller caller, Found manifest) throws InterruptedException {
    Prefix prefix =
        Prefix.of(manifest.path(), manifest.attributes())
            .orElseThrow(() -> new Failure(Failure.Plain.MISSING));
    WholeListing segments = new WholeListing(containers, prefix.container(), prefix.text(), false);
    long bytes = 0;
    for (List<S3Row> page = segments.after(caller, Position.START, PAGE).all();
        !page.isEmpty();
        page = segments.after(caller, Position.after(page.getLast()), PAGE).all()) {
      bytes += page.stream().mapToLong(S3Row::bytes).sum();
    }
    return bytes;
  }

  /// A caller who may look at one listed object, and needs its own rights for all others.
  private record ListingCaller(Caller caller, ObjectPath listed) implements Caller {
    @Override
    public String transactionId() {
      return caller.transactionId();
    }

    @Override
    public Instant at() {
      return caller.at();
    }

    @Override
    public void must(Effect effect, ContainerInfo container) {
      synchronized (caller) {
        if (!effect.path().equals(listed) && !caller.may(effect, container)) {
          throw new Failure(Failure.Kind.DENIED, "The content may not be read.");
        }
      }
    }

    @Override
    public boolean needsTags(ContainerInfo container) {
      return caller.needsTags(container);
    }

    @Override
    public void concerns(int policyIndex) {}
  }
}
