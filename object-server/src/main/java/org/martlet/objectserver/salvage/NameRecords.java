package org.martlet.objectserver.salvage;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.index.CurrentVersion;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.ObjectKey;

/// Merges what several devices have of one name.
final class NameRecords {
  private final ListMultimap<ObjectKey, Replica> records =
      MultimapBuilder.treeKeys().arrayListValues().build();
  private final ListMultimap<Timestamp, Replica> fragments = ArrayListMultimap.create();

  /// The records that have gone to quarantine without leaving their clocks.
  private final Set<ObjectKey> lost = new TreeSet<>();

  /// The entries that one device has of one key.
  private record History(SalvagedDevice device, ObjectKey key) {}

  /// @param entries all that the devices have of the name, in the order of their logs
  NameRecords(List<Replica> entries) throws IOException {
    Multiset<ObjectKey> quarantined = HashMultiset.create();
    Multiset<ObjectKey> held = HashMultiset.create();
    for (List<Replica> history :
        Multimaps.asMap(Multimaps.index(entries, one -> new History(one.device(), one.key())))
            .values()) {
      // What replaces the entry of a missing volume has its sequence, and comes later in the log.
      Replica last =
          Collections.max(history, Comparator.comparingLong(one -> one.entry().sequence()));
      ObjectKey key = last.key();
      if (key.isFragment()) {
        // A fragment never changes, so any entry of it will do.
        history.stream()
            .filter(one -> one.entry().isPresent())
            .forEach(one -> fragments.put(key.moment(), one));
      } else if (last.entry().isPresent() && last.entry().sequence() > 0) {
        held.add(key);
        records.putAll(key, ofLastBody(history, last));
      } else if (last.device().isQuarantined(key, last.entry())) {
        quarantined.add(key);
      }
    }
    // Unlike a version, the record that a minority has may be an earlier one.
    quarantined.elementSet().stream()
        .filter(
            key -> held.count(key) <= (key.facet() == Facet.VERSION ? 0 : quarantined.count(key)))
        .forEach(lost::add);
  }

  /// The entries of the last write, the newest first. If a lost body was stored again, its ETag may
  /// differ, and the entries of the lost body must not outrank the sound one.
  private static List<Replica> ofLastBody(List<Replica> history, Replica last) {
    List<Replica> ofWrite =
        history.reversed().stream()
            .filter(one -> one.entry().isPresent() && isOfSameWrite(one, last))
            .toList();
    Replica body = ofWrite.stream().filter(one -> !one.entry().isLoss()).findFirst().orElse(last);
    return ofWrite.stream()
        .filter(one -> one.entry().isLoss() || Replica.BY_BODY.compare(one, body) == 0)
        .toList();
  }

  private static boolean isOfSameWrite(Replica one, Replica other) {
    return one.clocks().data().equals(other.clocks().data());
  }

  List<SalvagedVersion> versions() throws IOException {
    Optional<ObjectKey> current = current().map(Replica::key);
    List<SalvagedVersion> versions = new ArrayList<>();
    for (ObjectKey key : records.keySet()) {
      Replica newest = newest(key);
      version(newest, current.equals(Optional.of(key))).ifPresent(versions::add);
      if (records.get(key).stream()
          .anyMatch(one -> one.entry().isLoss() && isOfSameWrite(one, newest))) {
        // The lost write may have failed.
        records.get(key).stream()
            .filter(one -> !one.entry().isLoss() && !isOfSameWrite(one, newest))
            .max(Replica.BY_BODY)
            .flatMap(before -> version(before, false))
            .ifPresent(versions::add);
      }
    }
    lost.forEach(key -> versions.add(new SalvagedVersion(key, false, List.of(), fragments)));
    return versions;
  }

  private Optional<SalvagedVersion> version(Replica of, boolean isCurrent) {
    if (of.key().facet() == Facet.CHOICE || !of.entry().isLive() || of.entry().isRemoved()) {
      return Optional.empty();
    }
    // Earlier forms of the same write may be encrypted or coded in another way.
    List<Replica> same =
        records.get(of.key()).stream()
            .filter(one -> Replica.BY_BODY.compare(one, of) == 0)
            .toList();
    return Optional.of(new SalvagedVersion(of.key(), isCurrent, same, fragments));
  }

  private Replica newest(ObjectKey key) {
    return Collections.max(records.get(key), Replica.BY_BODY);
  }

  /// A name may have records in several policies until the reconciler has moved them. No version
  /// is current if a lost one may have hidden it.
  private Optional<Replica> current() throws IOException {
    Map<ObjectKey, Map<ObjectKey, IndexEntry>> byPolicy = new HashMap<>();
    for (ObjectKey key : records.keySet()) {
      byPolicy.computeIfAbsent(key.own(), any -> new HashMap<>()).put(key, newest(key).entry());
    }
    List<Replica> shown = new ArrayList<>();
    for (var policy : byPolicy.entrySet()) {
      ObjectKey key = CurrentVersion.among(policy.getKey(), policy.getValue());
      if (CurrentVersion.isCandidate(policy.getValue().get(key))) {
        shown.add(newest(key));
      }
    }
    return shown.stream()
        .max(Replica.BY_BODY)
        .filter(
            one ->
                lost.stream()
                    .allMatch(
                        key ->
                            key.facet() == Facet.VERSION
                                && one.clocks().data().isAfter(key.moment())));
  }
}
