package org.martlet.jobs.imports;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.S3Row;
import org.martlet.remote.Download;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.MemorySource;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.VersionMarker;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.copy.Comparison;
import org.martlet.storageservice.copy.ContentCounts;
import org.martlet.storageservice.copy.Copied;
import org.martlet.storageservice.copy.Depth;
import org.martlet.storageservice.copy.Leftover;
import org.martlet.storageservice.copy.UnlistedNames;

/// A source in memory, and a cluster that keeps only the listings of its copies.
final class MemorySides implements Sides {
  final MemorySource source = new MemorySource(Source.Api.S3);
  final AtomicInteger copies = new AtomicInteger();
  final AtomicInteger comparisons = new AtomicInteger();
  final AtomicInteger listings = new AtomicInteger();

  /// Names that have a row, but no object.
  final Set<String> hollow = ConcurrentHashMap.newKeySet();

  final Set<String> unserved = ConcurrentHashMap.newKeySet();

  final Set<String> repairs = ConcurrentHashMap.newKeySet();

  /// Names with wrong bytes, which no sample meets.
  final Set<String> damaged = ConcurrentHashMap.newKeySet();

  /// The same, which the next sample meets.
  final Set<String> sampled = ConcurrentHashMap.newKeySet();

  /// Names that clients have read, and that the source did not list then.
  final Set<String> readThrough = ConcurrentHashMap.newKeySet();

  volatile Hook beforeCopy = name -> {};
  volatile Hook afterRemoval = name -> {};
  volatile Hook beforeComparison = name -> {};
  private final Map<ObjectPath, BucketImport> records = new ConcurrentHashMap<>();
  private final Map<ObjectPath, NavigableMap<String, List<ListedVersion>>> stored =
      new ConcurrentHashMap<>();

  interface Hook {
    void run(String name) throws SourceFault, InterruptedException;
  }

  long versions() {
    return stored.values().stream()
        .flatMap(names -> names.values().stream())
        .mapToLong(List::size)
        .sum();
  }

  @Override
  public Optional<BucketImport> known(String remote, ObjectPath bucket) {
    return Optional.ofNullable(records.get(bucket));
  }

  @Override
  public void begin(String remote, BucketPair pair, BucketImport.State state) {
    stored.putIfAbsent(pair.path(), new ConcurrentSkipListMap<>());
    records.put(
        pair.path(),
        new BucketImport(
            state, remote, "", pair.sourceBucket(), Timestamp.ZERO, Timestamp.ZERO, false));
  }

  @Override
  public void change(ObjectPath bucket, BucketImport.State state) {
    records.compute(bucket, (path, old) -> old.in(state));
  }

  @Override
  public Source source(BucketImport of) {
    return source;
  }

  @Override
  public List<S3Row> rows(ObjectPath bucket, String afterName, int limit) {
    listings.incrementAndGet();
    return stored.get(bucket).tailMap(afterName, false).values().stream()
        .flatMap(List::stream)
        .limit(limit)
        .map(
            one ->
                new S3Row(
                    one.name(),
                    false,
                    one.size(),
                    '"' + one.etag() + '"',
                    one.modified().getEpochSecond(),
                    one.id().orElseThrow(),
                    one.latest(),
                    one.deleteMarker(),
                    "",
                    one.id().filter(id -> !id.equals("null")).orElse(""),
                    false))
        .toList();
  }

  @Override
  public void eachUnlisted(ObjectPath bucket, BucketImport of, UnlistedNames.Visitor visitor)
      throws InterruptedException {
    for (String name : readThrough) {
      visitor.visit(name);
    }
  }

  @Override
  public void leftovers(SourceName name, Source from, boolean removes, Consumer<Leftover> found)
      throws SourceFault, InterruptedException {
    List<Optional<String>> ids =
        from
            .versionsOf(name.of().bucket(), name.name(), VersionMarker.START, 10_000)
            .versions()
            .stream()
            .map(ListedVersion::id)
            .toList();
    var names = stored.get(name.bucket());
    for (ListedVersion version : names.get(name.name())) {
      if (!ids.contains(version.id())) {
        found.accept(new Leftover(version.id().orElseThrow(), removes, ""));
        if (removes) {
          names.compute(
              name.name(), (any, all) -> all.stream().filter(one -> !one.equals(version)).toList());
          afterRemoval.run(name.name());
        }
      }
    }
  }

  @Override
  public Copied copy(SourceName name, Source from) throws SourceFault, InterruptedException {
    copies.incrementAndGet();
    beforeCopy.run(name.name());
    try (Download download =
        from.open(name.versions().getFirst().in(name.of().bucket()), Optional.empty())) {
      new BlockingBody(download.body()).readAll(1 << 20);
    } catch (HttpFault e) {
      throw new SourceFault(SourceFault.Kind.UNAVAILABLE, "it broke off", e);
    }
    List<ListedVersion> all =
        name.isWhole()
            ? name.versions()
            : from.versionsOf(name.of().bucket(), name.name(), VersionMarker.START, 10_000)
                .versions();
    hollow.remove(name.name());
    boolean isNew = !all.equals(stored.get(name.bucket()).put(name.name(), all));
    return new Copied(isNew ? all.size() : 0, 0, 0, 0, Set.of());
  }

  @Override
  public Copied repair(ObjectPath bucket, Source source, ListedVersion version, boolean isThorough)
      throws SourceFault, InterruptedException {
    repairs.add(version.name());
    return Copied.NOTHING;
  }

  @Override
  public Comparison compare(ObjectPath bucket, Source from, ListedVersion version, Depth depth)
      throws SourceFault, InterruptedException {
    beforeComparison.run(version.name());
    comparisons.incrementAndGet();
    if (unserved.contains(version.name())) {
      return new Comparison(Comparison.Kind.UNSERVED, "");
    }
    if (damaged.contains(version.name())
        && (depth == Depth.Fixed.ALL_BYTES || sampled.remove(version.name()))) {
      return new Comparison(Comparison.Kind.DIFFERENT, "", ContentCounts.DAMAGED, List.of());
    }
    boolean isHere =
        !hollow.contains(version.name())
            && stored.get(bucket).getOrDefault(version.name(), List.of()).contains(version);
    return new Comparison(isHere ? Comparison.Kind.EQUAL : Comparison.Kind.MISSING, "");
  }

  @Override
  public void removeAbandonedPins(Instant now) {}
}
