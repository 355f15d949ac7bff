package org.martlet.jobs.restore;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.RowClocks.Kind;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.ListingPart;

/// The rows of a bucket in memory. It finds the current version as devices do.
final class MemoryBucket implements VersionedBucket {

  static final ObjectPath PATH = ObjectPath.container("AUTH_test", "photos");

  private static final Comparator<Timestamp> KEYS =
      Comparator.<Timestamp, Boolean>comparing(moment -> !moment.equals(Timestamp.ZERO))
          .thenComparing(Comparator.reverseOrder());

  final Headers settings = Headers.of(ListingAttributes.VERSIONING, "true");
  final NavigableMap<String, NavigableMap<Timestamp, RowClocks>> names = new TreeMap<>();
  volatile Runnable beforeChange = () -> {};
  volatile Runnable afterChange = () -> {};

  synchronized void add(
      String name, Kind kind, Timestamp moment, Timestamp data, Timestamp chosen) {
    names
        .computeIfAbsent(name, any -> new TreeMap<>(KEYS))
        .merge(
            moment,
            new RowClocks(name, kind, moment, data, data, chosen, 1),
            (old, row) -> row.data().isAfter(old.data()) ? row : old);
  }

  void add(String name, Kind kind, Timestamp moment) {
    add(name, kind, moment, moment, Timestamp.ZERO);
  }

  /// The id of each current object.
  synchronized Map<String, String> shown() {
    Map<String, String> shown = new TreeMap<>();
    names.forEach(
        (name, rows) -> {
          List<RowClocks> live =
              rows.values().stream()
                  .filter(row -> row.kind() == Kind.OBJECT || row.kind() == Kind.MARKER)
                  .toList();
          RowClocks choice = rows.get(ListedVersion.CHOICE);
          live.stream()
              .max(
                  Comparator.comparing(
                      row ->
                          choice != null && choice.chosen().equals(row.moment())
                              ? Timestamp.max(choice.data(), row.data())
                              : row.data()))
              .filter(row -> row.kind() == Kind.OBJECT)
              .ifPresent(row -> shown.put(name, row.version().toString()));
        });
    return shown;
  }

  @Override
  public ObjectPath path() {
    return PATH;
  }

  @Override
  public ContainerInfo info() {
    return ContainerInfo.of(settings);
  }

  @Override
  public synchronized List<RowClocks> rows(ListingPart part, String after) {
    return names.tailMap(part.marker(), !after.isEmpty()).values().stream()
        .flatMap(rows -> rows.values().stream())
        .filter(
            row ->
                row.name().startsWith(part.prefix())
                    && (part.endMarker().isEmpty() || row.name().compareTo(part.endMarker()) < 0))
        .filter(
            row ->
                !row.name().equals(part.marker())
                    || KEYS.compare(row.moment(), VersionId.parse(after).moment()) > 0)
        .limit(part.limit())
        .toList();
  }

  @Override
  public void change(RestoreOrder order, RestoreStep step, Timestamp clock) {
    beforeChange.run();

    step.wanted()
        .ifPresentOrElse(
            id -> add(step.name(), Kind.CHOICE, ListedVersion.CHOICE, clock, id.moment()),
            () -> add(step.name(), Kind.MARKER, clock));
    afterChange.run();
  }

  @Override
  public void setLifecyclePaused(boolean isPaused) {
    if (isPaused) {
      settings.set(ListingAttributes.LIFECYCLE_PAUSED, "1");
    } else {
      settings.remove(ListingAttributes.LIFECYCLE_PAUSED);
    }
  }
}
