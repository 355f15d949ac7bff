package org.martlet.common.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures the free bytes and inodes of a device, once a second; more often for deletions.
///
/// Measuring blocks on the device. One caller does it, and all others continue with the previous
/// result.
///
/// Threads: any; one call a second blocks on the device, and the first calls wait for the first
/// result. A call that gives up [ReserveFiles] blocks, too.
public final class SpaceGauge {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceGauge.class);
  private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

  /// A deletion must not miss that another program has just filled the disk.
  private static final long FRESH_FOR_WAY_OUT_NANOS = Duration.ofMillis(20).toNanos();

  private static final int SHARES = 10_000;

  /// A refused body shows for so long that the device is low on space, unless it is larger than
  /// the parts that clients usually send.
  private static final long LACK_NANOS = Duration.ofMinutes(10).toNanos();

  private static final long USUAL_BODY = 64L << 20;

  /// Which changes there is space for.
  public enum Level {
    /// Everything.
    AMPLE,
    /// No bodies, or not those that clients send; see [SpaceUse] for the rest.
    LOW,
    /// At most deletions, and the changes of the cluster.
    FULL
  }

  /// @param takenAt the time of the ticker
  /// @param reserve with `hard`: in bytes
  /// @param databases see [#leaveToDatabases]
  /// @param isExhausted whether a write has found no space since
  /// @param space null before the first measure
  /// @param fast of the drive with the device's database, if that is another one
  private record Measure(
      long takenAt,
      long reserve,
      long hard,
      long databases,
      boolean isExhausted,
      @Nullable DiskSpace space,
      @Nullable Measure fast) {
    Measure of(long moment, boolean exhausted) {
      return new Measure(moment, reserve, hard, databases, exhausted, space, fast);
    }

    Measure with(DiskSpace other) {
      return new Measure(takenAt, reserve, hard, databases, false, other, null);
    }

    long floor(SpaceUse use) {
      return Math.max(use.floor(reserve, hard), use.leftToDatabases(databases));
    }

    /// Negative if less is free than this use must leave.
    long room(SpaceUse use) {
      if (space == null) {
        return Long.MAX_VALUE;
      }
      long room = (use.isWayOut() ? space.writable() : space.usable()) - floor(use);
      boolean lacksInodes =
          use == SpaceUse.DATA
              ? !space.hasInodes(space.inodeReserve() + 1)
              : !use.isWayOut() && !hasWorkingInodes();
      return lacksInodes || (fast != null && fast.room(use) < 0) ? Math.min(room, -1) : room;
    }

    boolean hasWorkingInodes() {
      return space == null || space.hasInodes(DiskSpace.WORKING_INODES);
    }

    /// Whether this drive has the bytes, and the inodes that a database needs for them.
    boolean suffices(SpaceUse use, long bytes) {
      return space == null || (with(space).room(use) >= bytes && hasWorkingInodes());
    }

    Level level() {
      Level ofFast = fast == null ? Level.AMPLE : fast.level();
      if (isExhausted
          || ofFast == Level.FULL
          || !hasWorkingInodes()
          || (space != null && space.usable() < hard)) {
        return Level.FULL;
      }
      boolean isLow = room(SpaceUse.DATA) < 0 || (space != null && space.isLowOnInodes());
      return isLow ? Level.LOW : Level.AMPLE;
    }
  }

  /// A body that did not fit. Bodies stop before the reserve, so a device that clients have filled
  /// may never get below it.
  private record Lack(long at, long bytes) {}

  private final Disk disk;
  private final Path root;
  private final SpaceMarks marks;
  private final LongSupplier nanos;
  private final ReentrantLock measuring = new ReentrantLock();
  private final AtomicLong takenSince = new AtomicLong();
  private final AtomicLong inodesSince = new AtomicLong();
  private final AtomicLong markerBytes = new AtomicLong();
  private volatile Measure last;
  private volatile boolean measured;
  private volatile long databaseBytes;
  private volatile @Nullable Path fastDrive;
  private volatile @Nullable Lack lack;

  /// @param root a directory of the device
  /// @param nanos counts up from an arbitrary number
  public SpaceGauge(Disk disk, Path root, SpaceMarks marks, LongSupplier nanos) {
    this.disk = disk;
    this.root = root;
    this.marks = marks;
    this.nanos = nanos;
    this.last = new Measure(nanos.getAsLong(), 0, 0, 0, false, null, null);
  }

  /// From now on, a use also has no room if it has none on this drive, which has the database.
  public void alsoWatch(Path directory) {
    fastDrive = directory;
    foundMore();
  }

  /// From now on, the writes of tenants leave so many bytes for the flushes and
  /// compactions of databases. On a small disk with small objects, that is more than the reserve.
  /// It has no effect without a reserve, or if the database is on a fast drive.
  public void leaveToDatabases(long bytes) {
    databaseBytes = marks.reserve() == 0 || fastDrive != null ? 0 : bytes;
    if (databaseBytes > last.reserve() && !last.isExhausted()) {
      foundMore();
    }
  }

  public Level level() {
    return level(FRESH_NANOS);
  }

  private Level level(long freshNanos) {
    if (!measured) {
      measuring.lock();
    } else if (!isStale(freshNanos) || !measuring.tryLock()) {
      return lastLevel();
    }
    try {
      if (!measured || isStale(freshNanos)) {
        last = measure();
        measured = true;
      }
      return lastLevel();
    } finally {
      measuring.unlock();
    }
  }

  /// The last result; never blocks.
  public Level lastLevel() {
    Measure known = last;
    Lack lacked = lack;
    boolean stillLacks =
        lacked != null
            && known.room(SpaceUse.DATA) < lacked.bytes()
            && nanos.getAsLong() - lacked.at() < LACK_NANOS;
    return stillLacks && known.level() == Level.AMPLE ? Level.LOW : known.level();
  }

  /// The last result for the file system; empty before the first one; never blocks.
  public Optional<DiskSpace> lastSpace() {
    return Optional.ofNullable(last.space());
  }

  /// The bytes that bodies must leave free, by the last result; never blocks.
  public long reserveBytes() {
    return last.floor(SpaceUse.DATA);
  }

  private boolean isStale(long freshNanos) {
    long age = nanos.getAsLong() - last.takenAt();
    return age >= freshNanos || age < 0;
  }

  /// Whether a use has room for this many more bytes, by the last result. It blocks only for a
  /// deletion or the like, for which it gives up reserve files.
  public boolean hasRoom(SpaceUse use, long bytes) {
    Measure known = lastFor(use, bytes);
    return noted(known, use, bytes, fits(known, use, bytes, takenSince.get()));
  }

  /// The same for bytes that are about to be written. If they fit, they count as used until the
  /// next measurement. Otherwise, many writes between two measurements could use up the reserve.
  public boolean letIn(SpaceUse use, long bytes) {
    if (use != SpaceUse.MARKER) {
      return take(use, bytes);
    }
    if (markerBytes.get() >= SpaceUse.markerAllowance(last.reserve(), last.hard())) {
      return take(SpaceUse.METADATA, bytes);
    }
    boolean fits = take(use, bytes);
    markerBytes.addAndGet(fits ? bytes : 0);
    return fits;
  }

  private boolean take(SpaceUse use, long bytes) {
    Measure known = lastFor(use, bytes);
    long before =
        takenSince.getAndUpdate(taken -> fits(known, use, bytes, taken) ? taken + bytes : taken);
    return noted(known, use, bytes, fits(known, use, bytes, before));
  }

  /// Whether a body may get a file of its own. If many have got one since the last measurement,
  /// this measures again, and blocks.
  public boolean letInFile(SpaceUse use) {
    // The file may need a new directory, too.
    long taken = inodesSince.addAndGet(2);
    DiskSpace space = last.space();
    return space == null
        || space.hasInodes(space.inodeReserve() + taken)
        || measureNow().room(use) >= 0;
  }

  /// Measures the room for compaction and databases, and gives up any reserve files while that is
  /// less than wanted; blocks.
  ///
  /// @return bytes; negative if they may write nothing
  public long makeRoom(long wanted) {
    return release(measureNow(), 0, SpaceUse.CLUSTER, wanted).room(SpaceUse.CLUSTER);
  }

  private Measure lastFor(SpaceUse use, long bytes) {
    if (!use.isWayOut()) {
      return last;
    }
    if (!last.isExhausted()) {
      level(FRESH_FOR_WAY_OUT_NANOS);
    }
    long taken = use.compareTo(SpaceUse.DELETION) < 0 ? takenSince.get() : 0;
    return release(last, use.keptReserveFiles(), use, bytes + taken);
  }

  private Measure release(Measure known, int kept, SpaceUse use, long bytes) {
    if (!known.isExhausted() && known.suffices(use, bytes)) {
      return known;
    }
    ReserveFiles reserveFiles = new ReserveFiles(disk, root);
    // A full quota need not show in the measurement.
    int least = known.isExhausted() ? 1 : 0;
    boolean hasReleased =
        reserveFiles.release(kept, least, space -> known.with(space).suffices(use, bytes));
    // Another thread or server may have made room since the last measurement.
    return hasReleased || !known.isExhausted() ? measureNow() : known;
  }

  private Measure measureNow() {
    measuring.lock();
    try {
      last = measure();
      measured = true;
      return last;
    } finally {
      measuring.unlock();
    }
  }

  private boolean noted(Measure known, SpaceUse use, long bytes, boolean fits) {
    if (!fits && use == SpaceUse.DATA && bytes > known.room(use) && bytes <= USUAL_BODY) {
      lack = new Lack(nanos.getAsLong(), bytes);
    }
    return fits;
  }

  /// Estimates of what others have taken never hold up a deletion.
  private static boolean fits(Measure known, SpaceUse use, long bytes, long taken) {
    long counted = use.compareTo(SpaceUse.DELETION) < 0 ? taken : 0;
    return !known.isExhausted() && bytes <= known.room(use) - counted;
  }

  /// Bytes that can be written before deletions are refused, by the last result; negative if
  /// they are refused already.
  public long roomAtAll() {
    return last.room(SpaceUse.DELETION);
  }

  /// Whether the reserve is near or used, by the last result: the space above it is less than the
  /// reserve itself, or less than somebody needs.
  public boolean isShort(long needed) {
    return last.room(SpaceUse.DATA) < Math.max(last.reserve(), needed);
  }

  /// A write found no space, whatever the last result was: the device counts as full until the next
  /// measurement.
  public void foundFull() {
    last = last.of(nanos.getAsLong(), true);
    measured = true;
  }

  /// Space has become free: the next call measures it, even if the last measurement was just now.
  public void foundMore() {
    Measure before = last;
    last = before.of(before.takenAt() - FRESH_NANOS, before.isExhausted());
  }

  /// If measuring fails, the previous result stays.
  private Measure measure() {
    long now = nanos.getAsLong();
    Measure before = last;
    takenSince.set(0);
    inodesSince.set(0);
    try {
      Measure result = measure(now, root, measureFast(now, before.fast()));
      if (result.room(SpaceUse.METADATA) > 0) {
        markerBytes.set(0);
      }
      return result;
    } catch (IOException e) {
      LOG.warn("the space on {} cannot be measured", root, e);
      return before.of(now, before.isExhausted());
    }
  }

  private Measure measure(long now, Path directory, @Nullable Measure fast) throws IOException {
    DiskSpace space = disk.space(directory);
    return new Measure(
        now,
        part(space, marks.reserve()),
        part(space, marks.reserveHard()),
        databaseBytes,
        false,
        space,
        fast);
  }

  private @Nullable Measure measureFast(long now, @Nullable Measure before) throws IOException {
    Path directory = fastDrive;
    if (directory == null) {
      return null;
    }
    Measure fast = measure(now, directory, null);
    if (fast.level() != Level.AMPLE && (before == null || before.level() == Level.AMPLE)) {
      LOG.warn(
          "{} counts as full, because the fast drive with {} is: free space there, or see martlet disk fast",
          root,
          directory);
    }
    return fast;
  }

  /// This many ten-thousandths of the total.
  private static long part(DiskSpace space, int share) {
    return space.total() / SHARES * share + space.total() % SHARES * share / SHARES;
  }
}
