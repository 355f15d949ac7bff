package org.martlet.clusterclient.lease;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Leases;

/// The metadata entries on which replicas differ. They are merged one by one, as replication will
/// merge them.
///
/// @param names in lower case
record Dispute(List<String> names) {
  /// One replica's state of an entry.
  ///
  /// @param name as the replica spells it
  /// @param value empty if it was removed, or never set
  /// @param isExact false if the replica was not asked for this clock: that of its last change
  ///     stands in
  private record Entry(String name, String value, Timestamp clock, boolean isExact) {}

  private static final Comparator<Entry> ORDER =
      Comparator.comparing(Entry::clock).thenComparing(Entry::value);

  /// @param merged the headers with the latest value of each entry
  /// @param repairs the entries that no majority has yet, by their clocks
  record Settled(Headers merged, SortedMap<Timestamp, Headers> repairs) {}

  /// If a replica has missed a deletion, each of its entries may be from before it.
  static Dispute in(Survey survey) {
    List<Map<String, String>> all = new ArrayList<>();
    for (ListingHead head : survey.live().values()) {
      all.add(head.settings());
      if (survey.lastDeletion().isAfter(head.deleted())) {
        all.add(Map.of());
      }
    }
    return new Dispute(
        all.stream()
            .flatMap(settings -> settings.keySet().stream())
            .distinct()
            .filter(name -> all.stream().map(settings -> settings.get(name)).distinct().count() > 1)
            .sorted(Comparator.comparing(name -> name.contains("-meta-")))
            .toList());
  }

  /// The headers that ask for the clocks. If there are too many, user metadata goes without.
  Headers question() {
    return Headers.of(
        BackendHeaders.CLOCKS_OF,
        names.stream().limit(Leases.MAX_KEYS).map(Leases::key).collect(Collectors.joining(",")));
  }

  /// @param facts the headers with the entries on which all agree
  /// @param survey the responses to the [#question]
  Settled settle(Headers facts, Survey survey) {
    Map<String, List<Entry>> byDevice = new HashMap<>();
    survey.live().forEach((device, head) -> byDevice.put(device, entries(head)));
    Timestamp deleted = survey.lastDeletion();
    Settled settled = new Settled(facts.copy(), new TreeMap<>());
    for (int i = 0; i < names.size(); i++) {
      int index = i;
      Entry latest = byDevice.values().stream().map(all -> all.get(index)).max(ORDER).orElseThrow();
      if (latest.isExact && deleted.isAfter(latest.clock)) {
        // It is from before a deletion that its replica has missed.
        latest = new Entry(latest.name, "", deleted, true);
      }
      String value = latest.value;
      settled.merged.remove(latest.name);
      if (!latest.value.isEmpty()) {
        settled.merged.set(latest.name, latest.value);
      }
      Set<String> holders =
          Maps.filterValues(byDevice, all -> all.get(index).value.equals(value)).keySet();
      if (latest.isExact && latest.clock.isAfter(Timestamp.ZERO) && !survey.isMajority(holders)) {
        settled
            .repairs
            .computeIfAbsent(latest.clock, clock -> new Headers())
            .set(latest.name, latest.value);
      }
    }
    return settled;
  }

  private List<Entry> entries(ListingHead head) {
    Headers headers = head.headers();
    List<String> clocks =
        Splitter.on(',').omitEmptyStrings().splitToList(headers.getOr(BackendHeaders.CLOCKS, ""));
    Map<String, String> spelling = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.forEach((name, value) -> spelling.put(name, name));
    List<Entry> entries = new ArrayList<>();
    for (String name : names) {
      boolean isExact = entries.size() < clocks.size();
      String value = headers.getOr(name, "");
      Timestamp clock =
          isExact ? ListingHead.parse(clocks.get(entries.size())) : guess(head, value);
      entries.add(new Entry(spelling.getOrDefault(name, name), value, clock, isExact));
    }
    return entries;
  }

  /// Without its clock, a missing entry cannot be told from a removed one. The value that another
  /// replica has is the safer guess.
  private static Timestamp guess(ListingHead head, String value) {
    return value.isEmpty() ? Timestamp.ZERO : head.put();
  }
}
