package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.fragment.FragmentName;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.VolumeDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies damaged bytes of the log to `quarantine/`, before compaction or a start removes them.
/// They may be the last copy of something.
///
/// - Errors: none. A disk that takes no copy must go on all the same.
/// - Threads: any; blocks on the device.
final class Remains {
  private static final Logger LOG = LoggerFactory.getLogger(Remains.class);
  private static final int PIECE = 64 << 10;

  private final Disk disk;
  private final VolumeDirectory volumes;
  private final Path quarantine;
  private final DeviceHealth health;
  private final HashSet<Range> due = new HashSet<>();
  private boolean hasMetAny;

  private record Range(int volume, long from, long to) {}

  Remains(Disk disk, VolumeDirectory volumes, Path quarantine, DeviceHealth health) {
    this.health = health;
    this.disk = disk;
    this.volumes = volumes;
    this.quarantine = quarantine;
  }

  /// Whether [#keep] has met anything but zeros.
  synchronized boolean hasMetAny() {
    return hasMetAny;
  }

  /// Keeps a record and its small body. A rebuild and a salvage find a blob by that copy.
  void keep(IndexEntry entry) {
    RecordLocation record = entry.record();
    keep(record.volume(), record.offset(), record.end());
    if (entry.body() instanceof BodyLocation.InRecord(RecordLocation body)) {
      keep(body.volume(), body.offset(), body.end());
    }
  }

  /// A fragment leaves no loss record, so only this note leads `martlet status` to a body that has
  /// lost all of its fragments.
  void note(int policy, FragmentName fragment) {
    Path note = quarantine.resolve("fragment-" + policy + "-" + fragment);
    try {
      disk.delete(note);
      disk.create(note).close();
      disk.syncDirectory(quarantine);
    } catch (IOException e) {
      LOG.warn("cannot create {}", note, e);
    }
  }

  /// Makes a durable copy, but leaves deletions their room. If that fails, the copy stays due.
  synchronized void keep(int volume, long from, long to) {
    if (!copy(volume, from, to, SpaceUse.CLEANUP)) {
      due.add(new Range(volume, from, to));
    }
  }

  /// Whether a volume may lose its bytes from an offset on. That frees more than the due copies
  /// take, so they may use the room of compaction.
  synchronized boolean hasKept(int volume, long from) {
    Predicate<Range> isHit = one -> one.volume == volume && one.to > from;
    due.removeIf(isHit.and(one -> copy(volume, one.from, one.to, SpaceUse.CLUSTER)));
    return due.stream().noneMatch(isHit);
  }

  /// Leaves out the zeros at the end. Returns false if bytes are left that it could not copy.
  private boolean copy(int volume, long from, long to, SpaceUse use) {
    Path copy = quarantine.resolve("log-%08x-%016x".formatted(volume, from));
    ByteBuffer piece = ByteBuffer.allocate(PIECE);
    try (DiskFile source = disk.openForRead(volumes.path(volume))) {
      long end = from;
      for (long at = from; at < to; at += PIECE) {
        source.read(piece.clear().limit((int) Math.min(PIECE, to - at)), at);
        for (int i = 0; i < piece.position(); i++) {
          end = piece.get(i) == 0 ? end : at + i + 1;
        }
      }
      hasMetAny |= end > from;
      if (end == from || (disk.exists(copy) && disk.entry(copy).bytes() >= end - from)) {
        return true;
      }
      if (health.refusal(use, end - from) != null) {
        LOG.warn("the disk has no room for {}", copy);
        return false;
      }
      disk.delete(copy);
      try (DiskFile target = disk.create(copy)) {
        for (long at = from; at < end; at += PIECE) {
          source.read(piece.clear().limit((int) Math.min(PIECE, end - at)), at);
          target.write(piece.flip(), at - from);
        }
        // Without the salt of its volume, nobody could correct the key of the copy.
        Optional<ByteBuffer> header = VolumeDirectory.correctedHeader(source, from);
        if (header.isPresent()) {
          target.write(header.get(), 0);
        }
        target.force(false);
      }
      disk.syncDirectory(quarantine);
      return true;
    } catch (IOException e) {
      LOG.warn("the damaged bytes cannot be copied to {}", copy, e);
      return e instanceof NoSuchFileException;
    }
  }
}
