package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFull;
import org.martlet.objectserver.volume.VolumeDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of which a start could not read all entries. Nobody knows what these said, so the
/// device may show earlier states. A gap lasts until a check of the cluster has found no damage, or
/// until the missing bytes are back.
///
/// - Durability: each gap is an empty file in `quarantine/`, unless the disk has no room for it.
/// - Threads: only a start adds gaps; [#count] and [#checked] never block.
final class LogGaps {
  private static final Logger LOG = LoggerFactory.getLogger(LogGaps.class);
  private static final Pattern FILE = Pattern.compile("gap-([0-9a-f]{8})-([0-9a-f]{16})");

  private final Disk disk;
  private final Path quarantine;
  private final VolumeDirectory volumes;
  private final Instant opened;
  private final Set<Gap> gaps = ConcurrentHashMap.newKeySet();
  private final Set<Gap> filled = ConcurrentHashMap.newKeySet();
  private volatile boolean isExplained;

  /// @param size of the volume's file when the gap was found; 0 if it was missing
  private record Gap(int volume, long size) {}

  LogGaps(Disk disk, Path quarantine, VolumeDirectory volumes, Instant opened) {
    this.disk = disk;
    this.quarantine = quarantine;
    this.volumes = volumes;
    this.opened = opened;
  }

  /// @param names those in `quarantine/`
  /// @param isTooLongAgo whether a volume that has been away since then must not come back
  void load(List<String> names, Predicate<Instant> isTooLongAgo) throws IOException {
    for (Matcher name : names.stream().map(FILE::matcher).filter(Matcher::matches).toList()) {
      int volume = HexFormat.fromHexDigits(name.group(1));
      Gap gap = new Gap(volume, HexFormat.fromHexDigitsToLong(name.group(2)));
      if (sizeOf(volume) > gap.size && isTooLongAgo.test(disk.entry(path(gap)).changed())) {
        setAside(volumes.path(volume), "was away for longer than the reclaim age");
      }
      (sizeOf(volume) > gap.size ? filled : gaps).add(gap);
    }
  }

  /// Moves a volume to quarantine, where a rebuild takes from it only what is still lost.
  void setAside(Path file, String reason) throws IOException {
    LOG.error("{} {}: moved to {}", file, reason, quarantine);
    disk.rename(file, quarantine.resolve(file.getFileName()));
    disk.syncDirectory(quarantine);
  }

  private long sizeOf(int volume) throws IOException {
    return disk.exists(volumes.path(volume)) ? disk.entry(volumes.path(volume)).bytes() : 0;
  }

  private Path path(Gap gap) {
    return quarantine.resolve("gap-%08x-%016x".formatted(gap.volume, gap.size));
  }

  /// Call this before the index passes the gap.
  void add(int volume) throws IOException {
    Gap gap = new Gap(volume, sizeOf(volume));
    try {
      if (gaps.add(gap)) {
        LOG.error("{} is missing, or has entries that cannot be read", volumes.path(volume));
        disk.create(path(gap)).close();
        disk.syncDirectory(quarantine);
      }
    } catch (DiskFull e) {
      LOG.warn("the disk has no room for {}, so a restart forgets it", path(gap));
    }
  }

  /// The volumes that were missing or cut short, and are back. The index must be rebuilt for them,
  /// or compaction would take them for garbage.
  List<Integer> filled() {
    return filled.stream().map(Gap::volume).toList();
  }

  /// Call this when the rebuilt index is durable, and the entries that were away are merged.
  void forgetFilled() {
    try {
      remove(filled);
    } catch (IOException e) {
      LOG.warn("the next start rebuilds the index again for the volumes that are back", e);
    }
  }

  /// The number of the newest volume that has a gap; 0 for none.
  int lastVolume() {
    return gaps.stream().mapToInt(Gap::volume).max().orElse(0);
  }

  List<Integer> volumes() {
    return gaps.stream().map(Gap::volume).distinct().sorted().toList();
  }

  /// A volume that is back counts until its entries are merged.
  int count() {
    return filled.size() + ((isExplained || gaps.isEmpty()) ? 0 : volumes().size());
  }

  /// A check that began at this moment has found no damage.
  void checked(Instant begun) {
    if (!begun.isBefore(opened)) {
      isExplained = true;
    }
  }

  /// Removes the files of the gaps that a check has explained.
  void removeExplained() throws IOException {
    if (isExplained) {
      for (Gap gap : gaps) {
        if (sizeOf(gap.volume) == 0) {
          volumes.summaries().delete(gap.volume);
        }
      }
      remove(gaps);
    }
  }

  private void remove(Set<Gap> ended) throws IOException {
    for (Gap gap : List.copyOf(ended)) {
      disk.delete(path(gap));
      disk.syncDirectory(quarantine);
      ended.remove(gap);
    }
  }
}
