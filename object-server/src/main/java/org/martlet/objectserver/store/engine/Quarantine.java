package org.martlet.objectserver.store.engine;

import com.google.common.collect.Ordering;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskEntry;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.recon.QuarantineReport;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes old files from a device's `quarantine/`, and the oldest ones if they need too much
/// space.
///
/// - Damaged files may be the last copies of something. So they stay while the device has a loss
///   record, and go only within a day after a later check of the cluster has missed no data. Even
///   then, an operator has three days (a weekend) to save what is left, however large they are.
/// - Only files with names that Martlet gives are counted and removed. No link is followed.
/// - Data that an operator has put aside (`stale-…`, a whole device's data) is removed only by age.
/// - Threads: one of its own does the work, as slowly as the device; [#report] never blocks.
final class Quarantine {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final Pattern FILE =
      Pattern.compile("(blob|log-[0-9a-f]{8})-[0-9a-f]{16}|[0-9a-f]{8}\\.vol");
  private static final Pattern FRAGMENT =
      Pattern.compile("fragment-(\\d{1,4})-(\\p{XDigit}{32}-[\\d.]+_\\p{XDigit}{16}-\\d\\d?)");
  private static final Pattern DIRECTORY = Pattern.compile("(index|stale)-([0-9]{1,15})");

  private static final Duration KEPT_AT_ANY_SIZE = Duration.ofDays(3);

  /// Other replicas may be lost after a check.
  private static final Duration CHECK_HOLDS = Duration.ofDays(1);

  private final Disk disk;
  private final Path directory;
  private final InstantSource clock;
  private final DeviceStoreConfig.Quarantine limits;
  private final BooleanSupplier hasLosses;
  private final LogGaps gaps;
  private final BackgroundLoop loop;

  /// The sizes of directories, which never change: there may be millions of files in them.
  private final Map<String, Long> measured = new HashMap<>();

  private volatile QuarantineReport report = QuarantineReport.NOTHING;
  private volatile Instant checked = Instant.MIN;
  private volatile Instant checkExpires = Instant.MIN;

  /// @param name of the thread
  /// @param directory need not exist
  Quarantine(
      String name,
      Disk disk,
      Path directory,
      InstantSource clock,
      DeviceStoreConfig.Quarantine limits,
      BooleanSupplier hasLosses,
      LogGaps gaps) {
    this.gaps = gaps;
    this.hasLosses = hasLosses;
    this.disk = disk;
    this.directory = directory;
    this.clock = clock;
    this.limits = limits;
    this.loop = new BackgroundLoop(name, limits.interval(), this::clean);
  }

  /// Counts the notes of fragments, so that `martlet status` asks for them from the start.
  void load() throws IOException {
    long notes = names(directory).stream().filter(FRAGMENT.asMatchPredicate()).count();
    report = new QuarantineReport((int) notes, 0, 0);
  }

  BackgroundLoop loop() {
    return loop;
  }

  QuarantineReport report() {
    return new QuarantineReport(report.files(), report.bytes(), gaps.count());
  }

  /// What was here when that check began is no last copy. A restart forgets this.
  void checked(Duration ago) {
    checked = clock.instant().minus(ago);
    checkExpires = clock.instant().plus(CHECK_HOLDS);
    gaps.checked(checked);
    loop.wake();
  }

  /// The first fragments that [Remains#note] has named and the device still lacks. The notes of
  /// those that are back are removed.
  List<FragmentName> fragments(DeviceStore store, int limit) throws IOException {
    List<FragmentName> lacking = new ArrayList<>();
    for (String file : Ordering.natural().sortedCopy(names(directory))) {
      Matcher note = FRAGMENT.matcher(file);
      if (lacking.size() < limit && note.matches()) {
        FragmentName name = FragmentName.parse(note.group(2));
        if (store.lookup(FragmentRecords.key(Integer.parseInt(note.group(1)), name)).isEmpty()) {
          lacking.add(name);
        } else {
          disk.delete(directory.resolve(file));
        }
      }
    }
    return lacking;
  }

  /// @param limited whether it counts towards the limit of size
  private record Item(String name, Instant since, long bytes, boolean limited) {}

  /// Looks at all files, and removes old ones.
  synchronized void clean() {
    try {
      gaps.removeExplained();
      List<Item> items = items();
      tell(items);
      List<Item> left = removeFrom(items);
      if (left.size() < items.size()) {
        LOG.info("{}: removed {} of {} items", directory, items.size() - left.size(), items.size());
        tell(left);
      }
    } catch (IOException e) {
      LOG.warn("cannot remove old items from {} now: {}", directory, e.toString());
    }
  }

  private void tell(List<Item> items) {
    report =
        new QuarantineReport(items.size(), items.stream().mapToLong(item -> item.bytes).sum(), 0);
  }

  /// @param items oldest first
  /// @return the items that stay
  private List<Item> removeFrom(List<Item> items) throws IOException {
    Instant now = WitnessedClock.proven(clock);
    Instant tooOld = now.minus(limits.age());
    Instant oldEnough = now.minus(KEPT_AT_ANY_SIZE);
    long bytes = items.stream().filter(item -> item.limited).mapToLong(item -> item.bytes).sum();
    List<Item> left = new ArrayList<>();
    for (Item item : items) {
      boolean tooMuch =
          item.limited && bytes > limits.size().bytes() && item.since.isBefore(oldEnough);
      boolean mayBeLast =
          !item.name.startsWith("index-")
              && (hasLosses.getAsBoolean()
                  || !item.since.isBefore(checked)
                  || clock.instant().isAfter(checkExpires));
      if (!mayBeLast
          && (tooMuch || item.since.isBefore(tooOld) || FRAGMENT.matcher(item.name).matches())
          && remove(directory.resolve(item.name))) {
        bytes -= item.limited ? item.bytes : 0;
      } else {
        left.add(item);
      }
    }
    return left;
  }

  /// The files, oldest first.
  private List<Item> items() throws IOException {
    List<Item> items = new ArrayList<>();
    List<String> names = names(directory);
    measured.keySet().retainAll(names);
    for (String name : names) {
      try {
        DiskEntry entry = disk.entry(directory.resolve(name));
        Matcher dated = DIRECTORY.matcher(name);
        if (entry.directory() && dated.matches()) {
          Instant since = Instant.ofEpochMilli(Long.parseLong(dated.group(2)));
          items.add(new Item(name, since, measure(name), !dated.group(1).equals("stale")));
        } else if (!entry.directory()
            && (FILE.matcher(name).matches() || FRAGMENT.matcher(name).matches())) {
          items.add(new Item(name, entry.changed(), entry.bytes(), true));
        }
      } catch (NoSuchFileException e) {
        LOG.debug("{} was removed by somebody else", name, e);
      }
    }
    items.sort(Comparator.comparing(Item::since));
    return items;
  }

  private List<String> names(Path of) throws IOException {
    try {
      return disk.list(of);
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private long measure(String name) throws IOException {
    Long known = measured.get(name);
    if (known == null) {
      known = bytesIn(directory.resolve(name));
      measured.put(name, known);
    }
    return known;
  }

  private long bytesIn(Path parent) throws IOException {
    long bytes = 0;
    for (String name : disk.list(parent)) {
      if (loop.isStopped()) {
        return bytes;
      }
      DiskEntry entry = disk.entry(parent.resolve(name));
      bytes += entry.directory() ? bytesIn(parent.resolve(name)) : entry.bytes();
    }
    return bytes;
  }

  /// @return false if the device is being closed: the rest is removed when it is open again
  private boolean remove(Path path) throws DiskFault {
    if (loop.isStopped()) {
      return false;
    }
    try {
      if (disk.entry(path).directory()) {
        for (String name : disk.list(path)) {
          if (!remove(path.resolve(name))) {
            return false;
          }
        }
      }
      disk.delete(path);
    } catch (NoSuchFileException e) {
      LOG.debug("{} was removed by somebody else", path, e);
    }
    return true;
  }
}
