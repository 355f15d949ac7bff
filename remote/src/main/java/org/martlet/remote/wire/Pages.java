package org.martlet.remote.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Sha256;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectPage;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceFault.Kind;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;

/// Makes the pages that [Source] promises from those that a source sends, which may be empty, too
/// long, or repeat their marker. A listing that is out of order fails: going on from one of its
/// names would skip others.
public final class Pages {
  /// Amazon sends empty pages while it passes over delete markers.
  private static final int MAX_REQUESTS = 10_000;

  private Pages() {}

  /// One response.
  ///
  /// @param next the request that goes on, unless this is the end
  public record Sent(List<Entry> entries, Optional<Query> next) {
    public static final Sent NOTHING = new Sent(List.of(), Optional.empty());
  }

  /// Sends one request of a listing.
  @FunctionalInterface
  public interface Fetch {
    Sent fetch(Query query) throws SourceFault;
  }

  public static VersionPage read(Fetch source, Query first, VersionMarker after, int limit)
      throws SourceFault {
    if (limit < 1 || limit > Source.MAX_PAGE) {
      throw new IllegalArgumentException("not the size of a page: " + limit);
    }
    List<Entry> entries = new ArrayList<>();
    Set<VersionMarker> seen = new HashSet<>(Set.of(after));
    Set<String> asked = new HashSet<>();
    Optional<Query> next = Optional.of(first);
    while (next.isPresent() && entries.size() < limit) {
      if (!asked.add(Sha256.hex(next.get().toString().getBytes(UTF_8)))
          || asked.size() > MAX_REQUESTS) {
        throw new SourceFault(
            Kind.NOT_UNDERSTOOD,
            "the source's listing does not get past '"
                + PercentCoding.encodePath(after.name())
                + "'");
      }
      Sent sent = source.fetch(next.get());
      for (Entry entry : sent.entries) {
        VersionMarker last = entries.isEmpty() ? after : entries.getLast().marker();
        if (repeats(entry, last)) {
          continue;
        }
        if (RowNames.compare(entry.name(), last.name()) < 0 || !seen.add(entry.marker())) {
          throw new SourceFault(
              Kind.NOT_UNDERSTOOD,
              "the source's listing is out of order: '%s' follows '%s'"
                  .formatted(
                      PercentCoding.encodePath(entry.name()),
                      PercentCoding.encodePath(last.name())));
        }
        add(entries, entry, entry.name().equals(last.name()));
      }
      next = sent.next;
    }
    return page(entries, limit, next.isPresent());
  }

  /// Swift can make an older version the current one, and may call delete markers the latest, too.
  private static void add(List<Entry> entries, Entry entry, boolean isOlder) {
    Optional<ListedVersion> chosen = entry.version().filter(version -> isOlder && version.latest());
    if (chosen.isPresent() && chosen.get().deleteMarker()) {
      entries.add(entry.noncurrent());
      return;
    }
    if (chosen.isPresent()) {
      entries.replaceAll(newer -> newer.name().equals(entry.name()) ? newer.noncurrent() : newer);
    }
    entries.add(entry);
  }

  private static boolean repeats(Entry entry, VersionMarker last) {
    return entry.version().isEmpty()
        ? last.name().startsWith(entry.name())
        : entry.name().equals(last.name()) && (last.id().isEmpty() || entry.marker().equals(last));
  }

  /// The first of some entries that are in order.
  public static VersionPage page(List<Entry> entries, int limit, boolean goesOn) {
    List<Entry> kept = entries.subList(0, Math.min(limit, entries.size()));
    return new VersionPage(
        kept.stream().flatMap(entry -> entry.version().stream()).toList(),
        kept.stream().filter(entry -> entry.version().isEmpty()).map(Entry::name).toList(),
        goesOn || entries.size() > limit ? Optional.of(kept.getLast().marker()) : Optional.empty());
  }

  public static ObjectPage ofObjects(VersionPage page) {
    return new ObjectPage(page.versions(), page.prefixes(), page.next().map(VersionMarker::name));
  }
}
