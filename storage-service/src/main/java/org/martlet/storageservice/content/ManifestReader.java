package org.martlet.storageservice.content;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.clusterclient.backend.ObjectQuery;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.ManifestAppendix;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.SegmentNames;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.ObjectVisibility;
import org.martlet.storageservice.large.DynamicLargeObjects.Prefix;
import org.martlet.storageservice.object.Symlink;

/// Finds the parts or segments of large objects. It needs no key, and checks no right.
///
/// - Errors: a [Failure] if too few devices answer.
/// - Threads: any; blocks.
public final class ManifestReader {
  private static final int PAGE = 1000;
  private static final int MAX_LINKS = 10;
  private static final int MAX_NESTED = 100_000;
  private static final int AT_ONCE = 8;

  private final StorageCluster cluster;
  private final ListingPages pages;
  private final Caller caller;
  private final Hedging hedging = new Hedging(Duration.ofMillis(50), Duration.ofSeconds(1));
  private final Map<ObjectPath, OptionalInt> policies = new ConcurrentHashMap<>();

  public ManifestReader(StorageCluster cluster, Caller caller) {
    this(cluster, new MajorityPages(cluster), caller);
  }

  public ManifestReader(StorageCluster cluster, ListingPages pages, Caller caller) {
    this.pages = pages;
    this.cluster = cluster;
    this.caller = caller;
  }

  /// The names in a static manifest, or those that a dynamic one matches now, each once. There are
  /// none if the version is no manifest, or is gone.
  public Iterable<ObjectPath> pieces(VersionAddress manifest) throws InterruptedException {
    ObjectHead head = head(manifest.path(), manifest.policy(), Optional.of(manifest.version()));
    if (!head.isLive() || policyOf(manifest.path()).isEmpty()) {
      return List.of();
    }
    if (head.attributes().contains(Attributes.SLO_FLAG)) {
      return named(manifest, head);
    }
    return Prefix.of(manifest.path(), head.attributes())
        .map(prefix -> Iterables.transform(rows(prefix), row -> in(prefix.container(), row.name())))
        .orElse(List.of());
  }

  /// Is called for several names at once, also for those that have no object.
  public interface ReferentVisitor<T> {
    Optional<T> visit(ObjectPath name, ObjectHead current) throws InterruptedException;
  }

  /// Visits the names to which a symlink or one of Swift's large objects refers, also through
  /// further ones, until the visitor has a result. The prefix of a dynamic manifest counts as a
  /// name, since segments may appear there later.
  public <T> Optional<T> findReferent(ObjectPath path, ObjectHead head, ReferentVisitor<T> visitor)
      throws InterruptedException {
    Set<ObjectPath> nested = ConcurrentHashMap.newKeySet();
    var left = new ConcurrentLinkedQueue<Map.Entry<ObjectPath, ObjectHead>>();
    FewAtOnce.Search<ObjectPath, T> search =
        name -> {
          ObjectHead current = current(name);
          if (refers(current) && nested.add(name)) {
            left.add(Map.entry(name, current));
          }
          return visitor.visit(name, current);
        };
    for (var next = Map.entry(path, head); next != null; next = left.poll()) {
      for (var page : Iterables.partition(referents(next.getKey(), next.getValue()), PAGE)) {
        List<T> found = FewAtOnce.found(page, AT_ONCE, search);
        if (!found.isEmpty()) {
          return Optional.of(found.getFirst());
        } else if (nested.size() > MAX_NESTED) {
          throw new Failure(Failure.Kind.CONFLICT, "It nests too many large objects and symlinks.");
        }
      }
    }
    return Optional.empty();
  }

  private static boolean refers(ObjectHead version) {
    return version.isLive()
        && !Attributes.isMadeOfParts(version.attributes())
        && Stream.of(Attributes.SLO_FLAG, Attributes.DLO_MANIFEST, Attributes.SYMLINK_TARGET)
            .anyMatch(name -> !version.attributes().getOr(name, "").isEmpty());
  }

  private Iterable<ObjectPath> referents(ObjectPath path, ObjectHead head)
      throws InterruptedException {
    Optional<Symlink> link = Symlink.of(head.attributes());
    if (link.isPresent() || !refers(head)) {
      return link.map(target -> target.from(path)).stream().toList();
    }
    Optional<Prefix> prefix = Prefix.of(path, head.attributes());
    return Iterables.concat(
        prefix.map(start -> in(start.container(), start.text())).stream().toList(),
        pieces(new VersionAddress(path, policyOf(path).orElse(0), head.version())));
  }

  /// The bytes of all parts or segments; empty if the version is no manifest.
  public OptionalLong size(VersionAddress manifest) throws InterruptedException {
    Headers stored =
        head(manifest.path(), manifest.policy(), Optional.of(manifest.version())).attributes();
    if (stored.contains(Attributes.SLO_FLAG)) {
      return OptionalLong.of(ContainerInfo.number(stored, Attributes.SLO_SIZE));
    }
    return Prefix.of(manifest.path(), stored).stream()
        .mapToLong(prefix -> Streams.stream(rows(prefix)).mapToLong(ListedRow::size).sum())
        .findAny();
  }

  private static ObjectPath in(ObjectPath container, String name) {
    return new ObjectPath(container.account(), container.container(), name);
  }

  private Set<ObjectPath> named(VersionAddress manifest, ObjectHead head)
      throws InterruptedException {
    String own = manifest.path().account();
    String account = Attributes.isMadeOfParts(head.attributes()) ? UploadNames.account(own) : own;
    Set<ObjectPath> names = new LinkedHashSet<>();
    try {
      ByteRange list = listIn(manifest, head);
      try (InputStream text = open(manifest, head, list)) {
        SegmentNames.read(
            text,
            list.length(),
            name -> names.add(ObjectPath.object(account, name.container(), name.object())));
        // Reads the end, so that the connection can be reused.
        ByteStreams.exhaust(text);
      }
    } catch (IOException e) {
      throw Failure.unavailable("the names in the manifest cannot be read", e);
    }
    return names;
  }

  /// Where the names are in the stored body. An encrypted manifest has them in its appendix.
  private ByteRange listIn(VersionAddress manifest, ObjectHead head)
      throws InterruptedException, IOException {
    long size = head.size().orElse(0);
    if (!head.attributes().contains(Attributes.CRYPTO)) {
      return new ByteRange(0, size);
    }
    long end = size - ManifestAppendix.FOOTER_BYTES;
    try (InputStream footer = open(manifest, head, new ByteRange(end, size))) {
      return new ByteRange(end - ManifestAppendix.listLength(footer.readAllBytes()), end);
    }
  }

  private InputStream open(VersionAddress manifest, ObjectHead seen, ByteRange range)
      throws InterruptedException, IOException {
    Selection bytes =
        Selection.of(
            Optional.of(manifest.version()), Optional.of(RangeRequest.of(range)), Conditions.NONE);
    BackendAnswer answer = read(true, manifest.path(), manifest.policy(), bytes);
    if (!answer.isSuccess() || !answer.head().hasSameBody(seen)) {
      answer.discard();
      throw new IOException("it is damaged, or has just been replaced");
    }
    return new BlockingBody(answer.body()).stream();
  }

  /// The rows of the segments of a dynamic large object, which are read by the page.
  private Iterable<ListedRow> rows(Prefix prefix) {
    return () ->
        new AbstractIterator<>() {
          private final ListingPager<InterruptedException> pager =
              new ListingPager<>(PAGE, (marker, version) -> page(prefix, marker));

          @Override
          protected @Nullable ListedRow computeNext() {
            return Failure.ifInterrupted(pager::hasNext) ? pager.next() : endOfData();
          }
        };
  }

  private List<ListedRow> page(Prefix prefix, String marker) throws InterruptedException {
    String query = ListingPart.first(PAGE).withPrefix(prefix.text()).after(marker).query();
    return listing("GET", prefix.container(), query).map(Listing::parsed).orElse(List.of());
  }

  /// The version that a download of a name reads, also through symlinks; empty if there is none.
  public Optional<VersionAddress> resolve(ObjectPath name) throws InterruptedException {
    ObjectPath path = name;
    for (int links = 0; links <= MAX_LINKS; links++) {
      ObjectHead head = current(path);
      if (!head.isLive() && !head.isLost()) {
        break;
      }
      Optional<Symlink> link = Symlink.of(head.attributes());
      if (link.isEmpty()) {
        return Optional.of(new VersionAddress(path, policyOf(path).orElseThrow(), head.version()));
      }
      path = link.get().from(path);
    }
    return Optional.empty();
  }

  private ObjectHead current(ObjectPath name) throws InterruptedException {
    OptionalInt policy = policyOf(name);
    return policy.isEmpty() ? ObjectHead.UNKNOWN : head(name, policy.getAsInt(), Optional.empty());
  }

  /// The storage policy of an object's container; empty if the container does not exist.
  private OptionalInt policyOf(ObjectPath object) throws InterruptedException {
    ObjectPath container = new ObjectPath(object.account(), object.container(), null);
    OptionalInt known = policies.get(container);
    if (known == null) {
      Optional<Listing> found = listing("HEAD", container, "");
      found.ifPresent(head -> head.rows().close());
      known = found.stream().mapToInt(head -> ContainerInfo.of(head.facts()).policy()).findAny();
      policies.put(container, known);
    }
    return known;
  }

  private Optional<Listing> listing(String method, ObjectPath container, String query)
      throws InterruptedException {
    BackendRequest request =
        BackendRequest.of(method, container, new Headers(), caller.transactionId());
    BackendAnswer answer = pages.read(request.withQuery(query), false);
    if (answer.isSuccess()) {
      return Optional.of(new Listing(answer.headers(), answer.body()));
    }
    answer.discard();
    if (answer.status() != 404 && answer.status() != 410) {
      throw Failure.ofStatus(answer.status(), "reading a listing");
    }
    return Optional.empty();
  }

  private ObjectHead head(ObjectPath path, int policy, Optional<VersionId> version)
      throws InterruptedException {
    BackendAnswer answer = read(false, path, policy, Selection.ALL.withVersion(version));
    answer.discard();
    if (!answer.isSuccess() && answer.status() != 404 && !answer.isLost()) {
      throw Failure.ofStatus(answer.status(), "reading a manifest or its segment");
    }
    return answer.head();
  }

  private BackendAnswer read(boolean withBody, ObjectPath path, int policy, Selection selection)
      throws InterruptedException {
    boolean opensExpired = caller.visibility() != ObjectVisibility.CURRENT;
    Headers headers = selection.encode(Timestamp.of(caller.at()), opensExpired);
    BackendRequest request =
        BackendRequest.read(withBody, headers, path, policy, caller.transactionId());
    Placement placement = cluster.place(path, policy);
    Optional<BackendAnswer> agreed =
        cluster.agreedReads().read(new ObjectQuery(placement, policy, request, hedging), false);
    return agreed.isPresent() ? agreed.get() : cluster.read(placement, request, false, hedging);
  }
}
