package org.martlet.storageservice.attach;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.MemorySource;
import org.martlet.remote.ObjectPage;
import org.martlet.remote.Source;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.ListingPart;

/// A source, the names that have rows here, and what clients must see of both.
final class ModelSides implements Sides {
  final MemorySource source = new MemorySource(Source.Api.S3);

  /// The versions of each name, newest first.
  final NavigableMap<String, List<S3Row>> truth = new TreeMap<>(RowNames::compare);

  Runnable beforeRequest = () -> {};
  boolean ofVersions;

  private final NavigableMap<String, List<S3Row>> here = new TreeMap<>(RowNames::compare);
  private final Map<String, VersionId> copies = new HashMap<>();
  private final Set<String> settled = new HashSet<>();
  private int clock;

  ModelSides() {
    source.bucket("old");
  }

  /// A version is known by its date.
  private S3Row add(String name, Timestamp id, boolean isMarker) {
    S3Row row = new S3Row(name, false, 0, "", clock, id.internal(), false, isMarker);
    truth.computeIfAbsent(name, absent -> new ArrayList<>()).addFirst(row);
    return row;
  }

  void writeThere(String name, boolean isMarker) {
    Timestamp copy = ForeignClock.of(++clock, 0, 0, false);
    source
        .bucket("old")
        .put(name, "id" + clock, Instant.ofEpochSecond(clock), isMarker ? null : new byte[0]);
    copies.put("id" + clock, new VersionId(copy));
    add(name, copy, isMarker);
  }

  void writeHere(String name, boolean isMarker) {
    here.computeIfAbsent(name, absent -> new ArrayList<>())
        .addFirst(add(name, Timestamp.ofTicks(++clock), isMarker));
  }

  /// Copies the newest version that is missing.
  void copyOne(String name) {
    int count = here.getOrDefault(name, List.of()).size();
    if (truth.getOrDefault(name, List.of()).size() > count) {
      here.put(name, new ArrayList<>(truth.get(name).subList(0, count + 1)));
    }
  }

  void remove(String name, int which) {
    List<S3Row> versions = truth.getOrDefault(name, List.of());
    if (!versions.isEmpty()) {
      if (isCopy(versions.remove(which % versions.size()))) {
        settled.add(name);
      }
      here.put(name, new ArrayList<>(versions));
    }
  }

  private static boolean isCopy(S3Row row) {
    return ForeignClock.is(Timestamp.parse(row.version()));
  }

  /// A forward listing as container servers make it.
  List<S3Row> list(Map<String, List<S3Row>> names, ListingPart part, String after) {
    Set<S3Row> rows = new LinkedHashSet<>();
    names.forEach(
        (name, versions) -> {
          for (S3Row row : versions) {
            boolean isLatest = row.equals(versions.getFirst());
            boolean isPast =
                name.equals(part.marker())
                    ? !after.isEmpty()
                        && Timestamp.parse(after).isAfter(Timestamp.parse(row.version()))
                    : RowNames.compare(name, part.marker()) > 0;
            if (isPast
                && name.startsWith(part.prefix())
                && RowNames.compare(name, RowNames.orPastAll(part.endMarker())) < 0
                && (ofVersions || (isLatest && !row.isDeletion()))) {
              rows.add(
                  common(name, part)
                      .map(S3Row::prefix)
                      .orElse(
                          new S3Row(
                              name,
                              false,
                              0,
                              "",
                              row.modified(),
                              ofVersions ? row.version() : "",
                              isLatest,
                              row.isDeletion())));
            }
          }
        });
    rows.remove(S3Row.prefix(part.marker()));
    return rows.stream().limit(part.limit()).toList();
  }

  private static Optional<String> common(String name, ListingPart part) {
    int at =
        part.delimiter().isEmpty() ? -1 : name.indexOf(part.delimiter(), part.prefix().length());
    return at < 0
        ? Optional.empty()
        : Optional.of(name.substring(0, at + part.delimiter().length()));
  }

  @Override
  public RowForm form() {
    return new S3Form();
  }

  @Override
  public VersionPage there(String prefix, String delimiter, VersionMarker after, int limit) {
    return assertDoesNotThrow(
        () -> {
          if (ofVersions) {
            return source.versions("old", prefix, delimiter, after, limit);
          }
          ObjectPage page = source.objects("old", prefix, delimiter, after.name(), limit);
          return new VersionPage(
              page.objects(), page.prefixes(), page.next().map(VersionMarker::after));
        });
  }

  @Override
  public VersionPage versionsOf(String name, VersionMarker after) {
    return assertDoesNotThrow(() -> source.versionsOf("old", name, after, 2));
  }

  @Override
  public List<Row> here(ListingPart part, String after) {
    beforeRequest.run();
    return list(here, part, after).stream().map(S3Form::encoded).toList();
  }

  @Override
  public List<KnownName> known(ListingPart from) {
    beforeRequest.run();
    return here.tailMap(from.marker()).keySet().stream()
        .filter(name -> name.startsWith(from.prefix()))
        .map(
            name ->
                common(name, from)
                    .map(KnownName::of)
                    .orElse(
                        new KnownName(
                            name,
                            settled.contains(name),
                            false,
                            !here.get(name).stream().allMatch(ModelSides::isCopy))))
        .distinct()
        .limit(from.limit())
        .toList();
  }

  @Override
  public Optional<VersionId> locate(ListedVersion version) {
    return version.id().map(copies::get);
  }
}
