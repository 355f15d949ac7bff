package org.martlet.control.witness;

import com.google.common.collect.Maps;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a server remembers of its own disks and of its neighbours'. It forgets a stamp only when
/// the disk in that slot has shown a history that covers it, or when the slot has left the rings.
///
/// - Threads: any; never blocks.
final class Witness {
  /// More than one means that a slot has had several disks, or images of one.
  private static final int STAMPS_OF_A_SLOT = 4;

  private final Slots slots;
  private final Map<String, Serving> own = new HashMap<>();
  private final Map<String, List<Stamp>> seen = new HashMap<>();

  /// For the name of each disk: the slots of its place, one in each ring that has it.
  private final Map<String, List<String>> places = new HashMap<>();

  private long runs;
  private volatile Map<String, Boolean> outdated = Map.of();

  /// @param isStamped whether the disk has stored this history since it was opened
  private record Serving(String slot, History history, boolean isStamped) {}

  Witness(Slots slots) {
    this.slots = slots;
  }

  /// Takes what a disk of this server has stored.
  synchronized void recall(Testimony stored) {
    stored.seen().forEach(this::add);
    stored.own().forEach((slot, history) -> add(slot, history.newest().stream().toList()));
    judge();
  }

  /// Takes what another server says of its disks, and of ours.
  synchronized void hear(Testimony told) {
    told.own().forEach(this::accept);
    for (Slot slot : slots.here()) {
      add(slot.key(), told.seen().getOrDefault(slot.key(), List.of()));
    }
    forgetFormerSlots();
    judge();
  }

  /// The disk with this name is going to serve in a slot.
  synchronized void serves(String name, String slot, History history) {
    own.put(name, new Serving(slot, history, false));
    judge();
  }

  /// The disk with this name has no slot.
  synchronized void servesNowhere(String name) {
    own.remove(name);
    places.remove(name);
    judge();
  }

  /// A disk of this server has stored this history durably.
  synchronized void stamped(String name, String slot, History history) {
    Serving before = own.put(name, new Serving(slot, history, true));
    if (before == null || !run(before.history()).equals(run(history))) {
      runs++;
    }
    accept(slot, history);
    judge();
  }

  private static Optional<Long> run(History history) {
    return history.newest().map(Stamp::run);
  }

  /// Grows when a disk of this server begins a run, of which others should hear at once.
  synchronized long runs() {
    return runs;
  }

  /// The rings have the disk with this name in these slots. It is stamped in one of them, but
  /// another disk in its place may have taken another.
  synchronized void isIn(String name, List<String> slotsOfPlace) {
    if (!slotsOfPlace.equals(places.put(name, slotsOfPlace))) {
      judge();
    }
  }

  /// The stamps of its place that a disk with this name, slot and history has not had.
  synchronized List<Stamp> missed(String name, String slot, History history) {
    return Stream.concat(Stream.of(slot), places.getOrDefault(name, List.of()).stream())
        .distinct()
        .flatMap(one -> missed(one, history).stream())
        .toList();
  }

  private List<Stamp> missed(String slot, History history) {
    return seen.getOrDefault(slot, List.of()).stream().filter(s -> !history.covers(s)).toList();
  }

  synchronized Testimony testimony() {
    forgetFormerSlots();
    Map<String, History> histories = new HashMap<>();
    own.values().stream()
        .filter(Serving::isStamped)
        .forEach(
            disk ->
                histories.merge(
                    disk.slot(),
                    disk.history(),
                    BinaryOperator.maxBy(Comparator.comparingLong(History::top))));
    return new Testimony("", histories, seen);
  }

  /// For the name of each disk that has a slot: whether it lacks a stamp. Takes no lock.
  Map<String, Boolean> outdated() {
    return outdated;
  }

  private void judge() {
    outdated =
        Map.copyOf(
            Maps.transformEntries(
                own, (name, disk) -> !missed(name, disk.slot(), disk.history()).isEmpty()));
  }

  private void accept(String slot, History history) {
    seen.put(slot, missed(slot, history));
    add(slot, history.newest().stream().toList());
  }

  /// Keeps the last stamp of each run.
  private void add(String slot, List<Stamp> stamps) {
    Set<Long> known = new HashSet<>();
    seen.put(
        slot,
        Stream.concat(seen.getOrDefault(slot, List.of()).stream(), stamps.stream())
            .sorted(Comparator.comparingLong(Stamp::tick).reversed())
            .filter(stamp -> known.add(stamp.run()))
            .limit(STAMPS_OF_A_SLOT)
            .toList());
  }

  /// A ring gives their numbers to new devices.
  private void forgetFormerSlots() {
    Set<String> present = slots.all().stream().map(Slot::key).collect(Collectors.toSet());
    own.values().removeIf(disk -> !present.contains(disk.slot()));
    seen.keySet().retainAll(present);
  }
}
