package org.martlet.objectserver.store.engine;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.disk.SpaceGauge;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.FaultCounts;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.StoreFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Whether a device can be used, and why not. A device that is offline or closed stays so.
///
/// Threads: any; never blocks on the device's writes, except for [#offline].
final class DeviceHealth {
  private static final Logger LOG = LoggerFactory.getLogger(DeviceHealth.class);

  private final String name;
  private final Ticker ticker;
  private final Duration syncLimit;
  private final SpaceGauge space;
  private final DamagedIndexMark damagedIndex;
  private final FaultCounts faults;
  private final AtomicReference<@Nullable DeviceStatus> end = new AtomicReference<>();
  private final Set<Watch> underWay = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Condition> announced = new AtomicReference<>(Condition.SERVING);
  private volatile boolean indexFull;
  private volatile boolean isIndexScratch;
  private volatile boolean hasFlushFailed;

  /// The condition of the device. The log reports each change.
  private enum Condition {
    SERVING,
    LOW,
    FULL,
    HUNG,
    /// Was reported when it happened.
    OVER
  }

  /// An operation that changes the device.
  final class Watch {
    private final long beganNanos = ticker.read();

    private Watch() {}

    /// The operation has returned; idempotent.
    void end() {
      underWay.remove(this);
    }
  }

  /// @param name of the device, for messages
  DeviceHealth(
      String name,
      Ticker ticker,
      Duration syncLimit,
      SpaceGauge space,
      DamagedIndexMark damagedIndex,
      FaultCounts faults) {
    this.name = name;
    this.ticker = ticker;
    this.syncLimit = syncLimit;
    this.space = space;
    this.damagedIndex = damagedIndex;
    this.faults = faults;
  }

  FaultCounts faults() {
    return faults;
  }

  /// The condition now; one call a second measures the space, which may block on the device.
  DeviceStatus status() {
    return status(space::level);
  }

  /// The condition as of the last measure of the space; never blocks.
  DeviceStatus lastStatus() {
    return status(space::lastLevel);
  }

  private DeviceStatus status(Supplier<SpaceGauge.Level> level) {
    DeviceStatus ended = end.get();
    if (ended != null) {
      return ended;
    }
    Duration longest = longestUnderWay();
    if (longest.compareTo(syncLimit) > 0) {
      return new DeviceStatus.Hung(longest);
    }
    if (indexFull || isIndexScratch) {
      return new DeviceStatus.Full();
    }
    return switch (level.get()) {
      case AMPLE -> new DeviceStatus.Online();
      case LOW -> new DeviceStatus.LowSpace();
      case FULL -> new DeviceStatus.Full();
    };
  }

  private Duration longestUnderWay() {
    long longest = 0;
    for (Watch watch : underWay) {
      longest = Math.max(longest, ticker.read() - watch.beganNanos);
    }
    return Duration.ofNanos(longest);
  }

  /// Why so many bytes would be refused now; null if they would be accepted.
  MutationOutcome.@Nullable Refusal refusal(SpaceUse use, long bytes) {
    return refusal(() -> space.hasRoom(use, bytes));
  }

  /// The same for bytes that are written next, unless they are refused.
  MutationOutcome.@Nullable Refusal letIn(SpaceUse use, long bytes) {
    return refusal(() -> space.letIn(use, bytes));
  }

  /// Why a new file for a body would be refused now; null if it may be created.
  MutationOutcome.@Nullable Refusal letInFile(SpaceUse use) {
    return refusal(() -> space.letIn(use, 1) && space.letInFile(use));
  }

  /// Why even a mutation that writes nothing would be refused now; null if it would be accepted.
  MutationOutcome.@Nullable Refusal unusable() {
    return refusal(() -> true);
  }

  private MutationOutcome.@Nullable Refusal refusal(BooleanSupplier fits) {
    return switch (status()) {
      case DeviceStatus.Online online -> lack(fits);
      case DeviceStatus.LowSpace low -> lack(fits);
      case DeviceStatus.Full full -> lack(fits);
      case DeviceStatus.Hung hung -> new MutationOutcome.Unavailable(hung);
      case DeviceStatus.Offline offline -> new MutationOutcome.Unavailable(offline);
      case DeviceStatus.Closed closed -> new MutationOutcome.Unavailable(closed);
    };
  }

  private MutationOutcome.@Nullable Refusal lack(BooleanSupplier fits) {
    return !indexFull && !isIndexScratch && fits.getAsBoolean()
        ? null
        : new MutationOutcome.InsufficientStorage();
  }

  /// @throws StoreFault if the device cannot even be read
  void checkReadable() throws StoreFault {
    DeviceStatus ended = end.get();
    if (ended != null) {
      throw new StoreFault(name + " is " + ended, new MutationOutcome.Unavailable(ended));
    }
  }

  boolean isOver() {
    return end.get() != null;
  }

  /// A write, a sync or the removal of a file begins. If it does not return within the limit, the
  /// device counts as hung.
  Watch watch() {
    Watch watch = new Watch();
    underWay.add(watch);
    return watch;
  }

  /// The committer waits for space for the index. Meanwhile the device counts as full, whatever the
  /// free space is; it can be read.
  void indexFull(KeyValueFault fault) {
    faults.index(fault);
    indexFull = true;
  }

  /// The index has space again, or nobody waits for it any more.
  void indexHasSpace() {
    indexFull = false;
  }

  /// The index is a temporary copy, because the disk had no space to open it. The device counts as
  /// full until it is opened again.
  void indexIsScratch() {
    isIndexScratch = true;
  }

  boolean isIndexScratch() {
    return isIndexScratch;
  }

  /// Notes whether the last flush of the index has found space.
  void indexFlushed(boolean hadSpace) {
    hasFlushFailed = !hadSpace;
  }

  /// See [org.martlet.objectserver.store.DeviceStore#awaitsSpace].
  boolean awaitsSpace() {
    return (indexFull || isIndexScratch || hasFlushFailed) && !isOver();
  }

  /// Takes the device offline until it is opened again. An error that is not the device's fault (a
  /// broken invariant, no memory) also goes to the handler of fatal errors. A damaged index is
  /// marked, so that opening the device rebuilds it.
  void offline(String what, Throwable cause) {
    if (end.compareAndSet(null, new DeviceStatus.Offline(what + ": " + cause.getMessage()))) {
      LOG.error(
          "{} goes offline: {}: {}. It serves nothing until it is opened again; other devices"
              + " go on. Look for errors of its disk (dmesg, smartctl): if the disk is sound, mount"
              + " it again, else replace it (docs/run/replace-disk.md)",
          name,
          what,
          cause.getMessage(),
          cause);
    }
    if (cause instanceof KeyValueFault fault) {
      faults.index(fault);
      if (fault.kind() == KeyValueFault.Kind.CORRUPT) {
        damagedIndex.set(fault);
      }
    }
    Thread.UncaughtExceptionHandler process = Thread.getDefaultUncaughtExceptionHandler();
    if (cause instanceof Error && process != null) {
      process.uncaughtException(Thread.currentThread(), cause);
    }
  }

  /// Reports to operators when the device hangs or fills up, and when that ends. Call this
  /// regularly. Never blocks.
  void announce() {
    DeviceStatus now = lastStatus();
    Condition condition = condition(now);
    Condition before = announced.getAndSet(condition);
    if (condition != before) {
      announce(before, condition, now);
    }
  }

  private static Condition condition(DeviceStatus status) {
    return switch (status) {
      case DeviceStatus.Online online -> Condition.SERVING;
      case DeviceStatus.LowSpace low -> Condition.LOW;
      case DeviceStatus.Full full -> Condition.FULL;
      case DeviceStatus.Hung hung -> Condition.HUNG;
      case DeviceStatus.Offline offline -> Condition.OVER;
      case DeviceStatus.Closed closed -> Condition.OVER;
    };
  }

  private void announce(Condition before, Condition now, DeviceStatus status) {
    switch (now) {
      case SERVING -> LOG.info("{} serves again; it was {}", name, before);
      case LOW ->
          LOG.warn(
              "{} is nearly full: bodies are refused (507), deletes go on. Give it less weight in"
                  + " the rings, add devices, or delete objects",
              name);
      case FULL ->
          LOG.error(
              "{} is full: reads go on, and deletes while its reserve files last; all else is"
                  + " refused (507). Delete objects, remove what is not Martlet's, or make the file system"
                  + " larger",
              name);
      case HUNG ->
          LOG.error(
              "{} is hung: {}. Its requests are refused (507) until the call returns; other devices"
                  + " go on. Look for errors of its disk or controller (dmesg); if it does not come"
                  + " back, pull the disk and replace it (docs/run/replace-disk.md)",
              name,
              status);
      case OVER -> LOG.debug("{}: {}", name, status);
    }
  }

  /// Takes the device offline for a reason that the caller reports.
  void released(String why) {
    end.compareAndSet(null, new DeviceStatus.Offline(why));
  }

  void closed() {
    end.compareAndSet(null, new DeviceStatus.Closed());
  }

  /// Whether compaction should free space even at a high cost.
  ///
  /// @param needed bytes to work with
  boolean isSpaceShort(long needed) {
    return status() instanceof DeviceStatus.Full || space.isShort(needed);
  }

  /// Bytes that can be written before everything is refused, as of the last measure.
  long roomAtAll() {
    return space.roomAtAll();
  }

  /// Measures the room for compaction, and gives up reserve files while that is less than wanted;
  /// blocks.
  ///
  /// @return bytes; negative if compaction may write nothing
  long makeRoom(long wanted) {
    return space.makeRoom(wanted);
  }

  /// See [SpaceGauge#leaveToDatabases].
  void leaveToDatabases(long bytes) {
    space.leaveToDatabases(bytes);
  }

  /// From 0 to 1, as of the last measure; 1 before the first one.
  double freeShare() {
    return lastSpace().map(now -> (double) now.usable() / Math.max(1, now.total())).orElse(1.0);
  }

  /// Notes that a volume was removed.
  void foundMoreSpace() {
    space.foundMore();
  }

  /// The space as it was last measured; empty before the first measure.
  Optional<DiskSpace> lastSpace() {
    return space.lastSpace();
  }

  long reserveBytes() {
    return space.reserveBytes();
  }

  void foundFull() {
    space.foundFull();
  }
}
