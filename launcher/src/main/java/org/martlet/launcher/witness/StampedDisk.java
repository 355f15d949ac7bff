package org.martlet.launcher.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.disk.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stamps the disks that serve under one name, and compares them with what the [Witness] knows.
final class StampedDisk implements Continuity {
  private static final Logger LOG = LoggerFactory.getLogger(StampedDisk.class);

  /// An image that is younger than so many seconds at a crash of the server is not noticed.
  static final int LOOKS_PER_STAMP = 5;

  private final String name;
  private final StampedService service;
  private final Slots slots;
  private final Witness witness;
  private final Disk disk;
  private final RandomGenerator random;

  private @Nullable StampFiles files;
  private Testimony stored = Testimony.NONE;
  private @Nullable Slot slot;
  private History history = History.NONE;
  private boolean wasMisplaced;
  private long run;
  private long runsKnown;
  private int looks;

  StampedDisk(
      String name,
      StampedService service,
      Slots slots,
      Witness witness,
      Disk disk,
      RandomGenerator random) {
    this.name = name;
    this.service = service;
    this.slots = slots;
    this.witness = witness;
    this.disk = disk;
    this.random = random;
  }

  @Override
  public void recall(Path directory) {
    try {
      witness.recall(new StampFiles(disk, directory, service.name()).read());
    } catch (IOException e) {
      LOG.debug("the stamps in {} cannot be read", directory, e);
    }
  }

  @Override
  public void admit(Path directory) throws IOException {
    wasMisplaced = false;
    files = new StampFiles(disk, directory, service.name());
    stored = files.read();
    witness.recall(stored);
    findSlot();
    Optional<Slot> proper = properSlot();
    if (proper.isPresent()) {
      wasMisplaced = true;
      throw new DeviceRefused(
          "%s holds the disk %s: mount it there. If it has moved for good, run martlet disk add %1$s, or change its address and name in rings that are made by hand. If you have built those rings anew, remove the files *.stamps-* from all disks while the servers are stopped"
              .formatted(directory, proper.get().place()));
    }
    List<Stamp> missed = missed();
    if (!missed.isEmpty()) {
      service.vote().withdraw(disk, directory);
      history = history.beyond(missed);
      if (!stored.own().isEmpty()) {
        LOG.warn(
            "device {} was replaced, or is an old image of itself: it has no vote in {} data until it is filled",
            name,
            service.name());
      }
    }
  }

  /// A disk is in no ring at first, and a name of this machine may not be looked up yet.
  private void findSlot() {
    List<Slot> here = candidates();
    slot =
        here.stream()
            .filter(one -> stored.own().containsKey(one.key()))
            .findFirst()
            .orElse(here.isEmpty() ? null : here.getFirst());
    history = slot == null ? History.NONE : stored.own().getOrDefault(slot.key(), History.NONE);
    run = random.nextLong();
  }

  private List<Slot> candidates() {
    return slots.here().stream().filter(one -> one.device().device().equals(name)).toList();
  }

  /// The slot in which the disk last served, if that is another one, and the rings still have it
  /// where it was, or under another name of this server.
  private Optional<Slot> properSlot() {
    List<Slot> here = candidates();
    return stored.own().keySet().stream()
        .flatMap(key -> slots.withKey(key).stream())
        .filter(last -> !here.contains(last))
        .filter(last -> last.place().equals(stored.place()) || slots.isHere().test(last.server()))
        .filter(last -> !here.isEmpty() || !last.device().device().equals(name))
        .findFirst();
  }

  private List<Stamp> missed() {
    return slot == null ? List.of() : witness.missed(slot.key(), history);
  }

  @Override
  public boolean deservesAnotherTry() {
    boolean deserves = wasMisplaced && properSlot().isEmpty();
    wasMisplaced &= !deserves;
    return deserves;
  }

  @Override
  public Optional<String> keep() {
    boolean isDue = ++looks >= LOOKS_PER_STAMP || runsKnown != witness.runs();
    if (slot != null && isDue) {
      slot = slots.withKey(slot.key()).filter(s -> s.device().device().equals(name)).orElse(null);
    }
    if (slot == null) {
      findSlot();
      isDue = true;
      if (properSlot().isPresent()) {
        return Optional.of("it belongs in another place");
      }
    }
    if (!missed().isEmpty()) {
      return Optional.of("another server knows a later state of it");
    }
    if (isDue) {
      stamp();
    }
    return Optional.empty();
  }

  /// A disk that fails is noticed by its service.
  @Override
  public void stamp() {
    if (slot == null || files == null) {
      return;
    }
    looks = 0;
    runsKnown = witness.runs();
    History next = history.stamped(run);
    Testimony content =
        new Testimony(slot.place(), Map.of(slot.key(), next), witness.testimony().seen());
    try {
      files.write(content);
    } catch (IOException e) {
      LOG.debug("device {} cannot be stamped now", name, e);
      return;
    }
    stored = content;
    history = next;
    witness.stamped(slot.key(), next);
  }
}
