package org.martlet.control.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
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

  /// A change may wait so many seconds for its stamp.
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
  private long changesKnown;
  private boolean isStampOwed;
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
      witness.recall(filesOf(directory).read());
    } catch (IOException e) {
      LOG.debug("the stamps in {} cannot be read", directory, e);
    }
  }

  private StampFiles filesOf(Path device) throws IOException {
    return new StampFiles(disk, service.place().of(disk, device), service.name());
  }

  @Override
  public void admit(Path directory) throws IOException {
    wasMisplaced = false;
    changesKnown = 0;
    files = filesOf(directory);
    stored = files.read();
    witness.recall(stored);
    findSlot();
    Optional<Slot> proper = properSlot();
    if (proper.isPresent()) {
      wasMisplaced = true;
      throw new DeviceRefused(
          "%s holds the disk %s: mount it there. If it has moved for good, run martlet disk add %1$s, or change its address and name in rings that are made by hand."
              .formatted(directory, proper.get().place()));
    }
    List<Stamp> missed = missed();
    if (slot != null && !missed.isEmpty()) {
      service.vote().withdraw(disk, directory);
      history = history.beyond(missed);
      witness.serves(name, slot.key(), history);
      if (!stored.own().isEmpty()) {
        LOG.warn(
            "device {} {}: it has no vote in {} data until it is filled",
            name,
            stored.servedAs(slot.key())
                ? "was replaced, or is an old image of itself"
                : "has another number in the rings now",
            service.name());
      }
    }
  }

  /// A disk is in no ring at first, and a name of this machine may not be looked up yet.
  private void findSlot() {
    List<Slot> here = candidates();
    slot =
        here.stream()
            .filter(one -> stored.servedAs(one.key()))
            .findFirst()
            .orElse(here.isEmpty() ? null : here.getFirst());
    history = slot == null ? History.NONE : stored.own().getOrDefault(slot.key(), History.NONE);
    run = random.nextLong();
    isStampOwed = true;
    if (slot == null) {
      witness.servesNowhere(name);
    } else {
      witness.serves(name, slot.key(), history);
      witness.isIn(name, here.stream().map(Slot::key).toList());
    }
  }

  private List<Slot> candidates() {
    return slots.here().stream().filter(one -> one.device().device().equals(name)).toList();
  }

  /// The slot in which the disk last served, if that is another one, and the rings still have it
  /// where it was, or under another name of this server.
  private Optional<Slot> properSlot() {
    List<Slot> here = candidates();
    if (hasStayed() || here.stream().anyMatch(one -> stored.own().containsKey(one.key()))) {
      return Optional.empty();
    }
    return stored.own().keySet().stream()
        .filter(stored::servedAs)
        .flatMap(key -> slots.withKey(key).stream())
        .filter(last -> last.place().equals(stored.place()) || slots.isHere().test(last.server()))
        .filter(last -> !here.isEmpty() || !last.device().device().equals(name))
        .findFirst();
  }

  /// Whether the disk has the name under which it last served, on the same server or on one whose
  /// address has left the rings. Rings that are built anew may have given its number to another.
  private boolean hasStayed() {
    return stored.place().endsWith("/" + name)
        && slots.all().stream()
            .filter(one -> stored.place().equals(one.device().address() + "/" + name))
            .allMatch(one -> slots.isHere().test(one.server()));
  }

  private List<Stamp> missed() {
    return slot == null ? List.of() : witness.missed(name, slot.key(), history);
  }

  @Override
  public boolean deservesAnotherTry() {
    boolean deserves = wasMisplaced && properSlot().isEmpty();
    wasMisplaced &= !deserves;
    return deserves;
  }

  @Override
  public Optional<String> keep(long changes) {
    isStampOwed |= changes != changesKnown;
    changesKnown = changes;
    boolean isDue = ++looks >= LOOKS_PER_STAMP || runsKnown != witness.runs();
    if (slot != null && isDue) {
      slot = asInRings(slot).orElse(null);
      witness.isIn(name, candidates().stream().map(Slot::key).toList());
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
      store();
    }
    return Optional.empty();
  }

  /// A slot stays while its machine moves to another address, unless another one takes its place.
  private Optional<Slot> asInRings(Slot known) {
    return candidates().stream()
        .filter(one -> one.ring().equals(known.ring()))
        .findFirst()
        .or(() -> slots.withKey(known.key()))
        .filter(now -> now.key().equals(known.key()) && now.device().device().equals(name));
  }

  @Override
  public void stamp() {
    isStampOwed = true;
    store();
  }

  /// Writes only if there is news. Others' stamps cause no stamp here, or disks would keep each
  /// other busy. A disk that fails is noticed by its service.
  private void store() {
    if (slot == null || files == null) {
      return;
    }
    looks = 0;
    runsKnown = witness.runs();
    History next = isStampOwed ? history.stamped(run) : history;
    Testimony content = new Testimony(slot.place(), own(slot, next), witness.testimony().seen());
    if (!content.addsTo(stored)) {
      return;
    }
    try {
      files.write(content);
    } catch (IOException e) {
      LOG.debug("device {} cannot be stamped now", name, e);
      return;
    }
    stored = content;
    history = next;
    isStampOwed = false;
    witness.stamped(name, slot.key(), next);
  }

  /// With the slot before this one: the disk may return there, but with nothing to show.
  private Map<String, History> own(Slot now, History next) {
    Map<String, History> own = new HashMap<>();
    stored.own().keySet().stream()
        .filter(key -> stored.servedAs(now.key()) || stored.servedAs(key))
        .forEach(key -> own.put(key, History.NONE));
    own.put(now.key(), next);
    return own;
  }
}
