package org.martlet.objectserver.volume;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of a device, open for reading. A limited number of files is open; each stays open
/// while it is in use.
///
/// Threads: any. No file is opened, removed or closed inside the monitor: if a device hangs, other
/// threads must still be able to read the list of volumes.
public final class Volumes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Volumes.class);
  private static final int MAX_IDLE_FILES = 256;

  private final VolumeDirectory directory;
  private VolumeList known = new VolumeList();
  private final LinkedHashMap<Integer, Open> open = new LinkedHashMap<>(16, 0.75f, true);

  /// The new ends of the volumes that were shortened since the start, or are about to be.
  private final Map<Integer, Long> cuts = new HashMap<>();

  /// The records that are being read in several steps.
  private final Multiset<RecordLocation> held = HashMultiset.create();

  private final TreeSet<Integer> expected = new TreeSet<>();
  private boolean closed;

  public Volumes(VolumeDirectory directory) {
    this.directory = directory;
  }

  /// Makes a volume known.
  public void add(VolumeInfo volume) {
    add(volume.known());
  }

  /// The same without its header.
  public synchronized void add(KnownVolume volume) {
    known.put(volume);
  }

  /// Forgets all other volumes.
  public synchronized void knowOnly(List<VolumeInfo> found) {
    known = new VolumeList();
    found.forEach(this::add);
  }

  /// Adds a new volume after the newest one, which has reached this size.
  synchronized void add(VolumeHeader header) {
    KnownVolume before = known.get(header.previous());
    if (before != null) {
      known.put(new KnownVolume(before.number(), before.salt(), header.previousEnd()));
    }
    known.put(new KnownVolume(header.number(), header.salt(), VolumeHeader.BYTES));
  }

  /// Null if there is no such volume.
  public synchronized @Nullable KnownVolume get(int number) {
    return known.get(number);
  }

  /// The complete volumes (all except the newest), with their sizes in bytes. The result never
  /// changes, and costs no copy.
  public synchronized SortedMap<Integer, Long> sealed() {
    return known.sealed();
  }

  /// Notes the volumes that may be put back, so that gone records outlive them.
  public synchronized void expect(List<Integer> numbers) {
    expected.addAll(numbers);
  }

  /// The oldest known or expected volume from this number on; empty if there is none below `to`.
  ///
  /// @param from inclusive
  /// @param to exclusive
  public synchronized OptionalInt oldest(int from, int to) {
    int missing = Objects.requireNonNullElse(expected.ceiling(from), to);
    int number = Math.min(missing, known.ceiling(from).orElse(to));
    return number < to ? OptionalInt.of(number) : OptionalInt.empty();
  }

  /// Removes a volume without live data. A thread that is reading it can continue.
  ///
  /// - Durability: the file is gone for good on return.
  public void remove(int number) throws DiskFault, NoSuchFileException {
    // The volume stays known until it is gone for good: while it may come back, gone records must
    // outlive it.
    directory.delete(number);
    Open unused;
    synchronized (this) {
      known.remove(number);
      cuts.remove(number);
      unused = open.remove(number);
      if (unused != null) {
        unused.retired = true;
        unused = unused.pins == 0 ? unused : null;
      }
    }
    if (unused != null) {
      closeQuietly(unused.file);
    }
  }

  /// Cuts the end off a sealed volume. The durable index must not refer to that end.
  ///
  /// - Durability: the bytes are gone for good on return.
  ///
  /// @param end the offset of a record
  /// @return false if somebody still reads a record there, so that nothing was cut
  public boolean shorten(int number, long end) throws IOException {
    synchronized (this) {
      cuts.merge(number, end, Math::min);
      if (held.stream().anyMatch(at -> at.volume() == number && at.end() > end)) {
        return false;
      }
    }
    directory.shorten(number, end);
    synchronized (this) {
      known.put(new KnownVolume(number, Objects.requireNonNull(known.get(number)).salt(), end));
    }
    return true;
  }

  /// The offset behind which the bytes of a volume may vanish at any moment.
  synchronized long keptTo(int number) {
    return cuts.getOrDefault(number, Long.MAX_VALUE);
  }

  /// Opens the volume of a record, and keeps [#shorten] from cutting that record off.
  ///
  /// @throws NoSuchFileException if the record is gone already
  Pin pin(RecordLocation at) throws DiskFault, NoSuchFileException {
    Pin pin = pin(at.volume());
    synchronized (this) {
      if (at.end() <= keptTo(at.volume())) {
        held.add(at);
        pin.record = at;
        return pin;
      }
    }
    pin.close();
    throw new NoSuchFileException(directory.path(at.volume()).toString());
  }

  /// Opens a volume, or uses the open file.
  ///
  /// @throws NoSuchFileException if there is no such volume
  /// @throws IllegalStateException after close
  public Pin pin(int number) throws DiskFault, NoSuchFileException {
    Pin pin = pinOpen(number);
    if (pin != null) {
      return pin;
    }
    DiskFile file = directory.openForRead(number);
    List<DiskFile> unused = new ArrayList<>();
    try {
      return pinOpened(number, file, unused);
    } finally {
      unused.forEach(Volumes::closeQuietly);
    }
  }

  private synchronized @Nullable Pin pinOpen(int number) throws NoSuchFileException {
    if (closed) {
      throw new IllegalStateException("the volumes are closed");
    }
    KnownVolume volume = known.get(number);
    if (volume == null) {
      throw new NoSuchFileException(directory.path(number).toString());
    }
    Open there = open.get(number);
    return there == null ? null : new Pin(volume.salt(), there);
  }

  /// @param unused receives the files that the caller must close
  private synchronized Pin pinOpened(int number, DiskFile file, List<DiskFile> unused)
      throws NoSuchFileException {
    boolean taken = false;
    try {
      Pin pin = pinOpen(number); // another thread may have been faster
      if (pin == null) {
        open.put(number, new Open(file));
        taken = true;
        pin = Objects.requireNonNull(pinOpen(number));
        takeIdle(unused);
      }
      return pin;
    } finally {
      if (!taken) {
        unused.add(file);
      }
    }
  }

  private void takeIdle(List<DiskFile> unused) {
    Iterator<Open> oldestFirst = open.values().iterator();
    while (open.size() > MAX_IDLE_FILES && oldestFirst.hasNext()) {
      Open candidate = oldestFirst.next();
      if (candidate.pins == 0) {
        oldestFirst.remove();
        unused.add(candidate.file);
      }
    }
  }

  private void unpin(Open file, @Nullable RecordLocation record) {
    boolean unused;
    synchronized (this) {
      if (record != null) {
        held.remove(record);
      }
      file.pins--;
      unused = (closed || file.retired) && file.pins == 0;
    }
    if (unused) {
      closeQuietly(file.file);
    }
  }

  private static void closeQuietly(DiskFile file) {
    try {
      file.close();
    } catch (DiskFault e) {
      LOG.warn("closing {} failed", file.path(), e);
    }
  }

  /// Closes every file; those in use are closed when they are released.
  @Override
  public void close() {
    List<Open> unused;
    synchronized (this) {
      closed = true;
      unused = open.values().stream().filter(file -> file.pins == 0).toList();
      open.clear();
    }
    unused.forEach(file -> closeQuietly(file.file));
  }

  private static final class Open {
    final DiskFile file;
    int pins;
    boolean retired;

    Open(DiskFile file) {
      this.file = file;
    }
  }

  /// A volume's file that stays open until this is closed.
  public final class Pin implements AutoCloseable {
    private final Open open;
    private final long salt;
    private @Nullable RecordLocation record;

    /// Call this only inside the monitor.
    private Pin(long salt, Open open) {
      this.salt = salt;
      this.open = open;
      open.pins++;
    }

    DiskFile file() {
      return open.file;
    }

    Seal newSeal() {
      return new Seal(salt);
    }

    /// Call this only once.
    @Override
    public void close() {
      unpin(open, record);
    }
  }
}
