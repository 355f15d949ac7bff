package org.martlet.objectserver.store.engine;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.recon.CompactionReport;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.engine.CompactionPolicy.Demand;
import org.martlet.objectserver.volume.VolumeInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Frees the space of overwritten and deleted objects: copies the live records of volumes that are
/// mostly garbage, and removes these volumes.
///
/// A volume is removed only when the index no longer refers to it, and that index is on stable
/// storage. So a crash at any moment does no harm: it leaves a volume of garbage, which the next
/// pass removes.
///
/// If there is no room for a copy of a volume's live data, the volume is first shortened from its
/// end in the same way, piece by piece. Each piece makes room for the next.
final class Compactor {
  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  /// Less garbage is not worth a new volume while the device has space.
  private static final long LEAST_TO_SEAL = 1 << 20;

  /// A busy device with space ends a volume early at most so often.
  private static final Duration BETWEEN_SEALS = Duration.ofMinutes(3);

  /// A log of up to so many full volumes is rewritten within a minute or so.
  private static final int VOLUMES_OF_SMALL_LOG = 4;

  /// The room that compaction may take from the reserve files.
  private static final long WORKING_ROOM = 1 << 20;

  /// A body stays behind if its metadata changes while it is copied.
  private static final int WALKS_OF_A_TAIL = 4;

  private final ObjectIndex index;
  private final DeviceParts parts;
  private final IndexFlusher flusher;
  private final CompactionPolicy policy;
  private final VolumeRewrite.Tools tools;
  private final BackgroundLoop loop;
  private final Pacer pacer;
  private final long volumeLimit;
  private final Ticker ticker;
  private final LogActivity activity;
  private final Set<Integer> failed = new HashSet<>();
  private final Set<Integer> kept = new HashSet<>();
  private long sealedNanos;
  private volatile CompactionReport report = CompactionReport.NOTHING;

  /// @param name of the thread
  /// @param damage handles damaged objects
  Compactor(
      String name,
      DeviceParts parts,
      CommitQueue queue,
      IndexFlusher flusher,
      ObjectReads.Damage damage,
      DeviceStoreConfig device,
      Pacer.Factory pacers) {
    DeviceStoreConfig.Compaction config = device.background().compaction();
    this.volumeLimit = device.volumeLimit().bytes();
    this.ticker = pacers.ticker();
    this.activity = new LogActivity(ticker);
    this.sealedNanos = ticker.read() - BETWEEN_SEALS.toNanos();
    this.parts = parts;
    this.index = parts.index();
    this.flusher = flusher;
    this.policy = new CompactionPolicy(config.garbageShare());
    this.loop = pacers.loop(name, config.interval(), this::pass);
    this.pacer = pacers.of(config.bytesPerSecond(), this::isSpaceShort);
    this.tools =
        new VolumeRewrite.Tools(parts, queue, damage, new BufferPool(), this::pace, this::goesOn);
  }

  /// Leaves these volumes as they are, because the next start needs entries that the index lacks.
  synchronized void keep(List<Integer> volumes) {
    kept.addAll(volumes);
  }

  /// A rewrite calls this with its progress.
  private boolean goesOn(long walkedBytes) {
    report = report.walked(walkedBytes);
    return !loop.isStopped();
  }

  private void pace(long bytes) {
    pacer.pace(bytes, loop::isStopped);
  }

  /// Then clients need compaction more than they need the disk's time.
  boolean isSpaceShort() {
    return parts.health().isSpaceShort(2 * volumeLimit);
  }

  /// What clients do to the log at the beginning of a pass.
  private enum Rest {
    BUSY,
    OF_LARGE_LOG,
    OF_SMALL_LOG
  }

  private Rest rest() {
    LogPosition end = index.position();
    long size = end.offset();
    long live = index.liveBytes(end.volume());
    for (Map.Entry<Integer, Long> one : parts.volumes().sealed().headMap(end.volume()).entrySet()) {
      size += one.getValue();
      live += index.liveBytes(one.getKey());
    }
    if (!activity.isAtRest(size, live)) {
      return Rest.BUSY;
    }
    return size > VOLUMES_OF_SMALL_LOG * volumeLimit ? Rest.OF_LARGE_LOG : Rest.OF_SMALL_LOG;
  }

  private CompactionPolicy.Space space(Rest rest, boolean isShort) {
    Demand demand = isShort ? Demand.SHORT : Demand.USUAL;
    if (!(parts.health().status() instanceof DeviceStatus.Online)) {
      demand = rest == Rest.BUSY ? Demand.HIGH : Demand.UTMOST;
    } else if (rest == Rest.OF_SMALL_LOG) {
      demand = Demand.HIGH;
    }
    return new CompactionPolicy.Space(demand, parts.health().freeShare());
  }

  /// Rewrites all volumes that have enough garbage. Volumes that the pass itself writes wait for
  /// the next one, so that every pass ends.
  synchronized void pass() {
    if (parts.health().isIndexScratch()) {
      return;
    }
    try {
      Rest rest = rest();
      sealIfWorthIt(rest);
      Set<Integer> tried = new HashSet<>(failed);
      SortedMap<Integer, Long> sealed = parts.volumes().sealed();
      int last = sealed.isEmpty() ? 0 : sealed.lastKey();
      OptionalInt volume = choose(tried, last, rest);
      while (volume.isPresent() && !loop.isStopped() && !parts.health().isOver()) {
        tried.add(volume.getAsInt());
        compact(volume.getAsInt());
        volume = choose(tried, last, rest);
      }
      releaseGoneRecords(last);
    } catch (KeyValueFault e) {
      parts.health().offline("reading the index failed", e);
    } catch (RuntimeException | Error e) {
      parts.health().offline("compaction failed", e);
      throw e;
    } finally {
      progress(0, 0);
    }
  }

  /// The first rewrites of a run may free nothing. So a run needs room, and none begins while a
  /// volume cannot be rewritten: each pass would copy the others in vain.
  private void releaseGoneRecords(int last) throws KeyValueFault {
    if (!failed.isEmpty() || isSpaceShort() || loop.isStopped() || parts.health().isOver()) {
      return;
    }
    for (int volume :
        policy.chooseTogether(parts.volumes().sealed().headMap(last + 1), this::neededBytes)) {
      if (!force(volume)) {
        return;
      }
    }
  }

  /// A device that is full or little used may never finish its open volume, whose garbage would
  /// then stay.
  private void sealIfWorthIt(Rest rest) {
    LogPosition end = index.position();
    boolean isShort =
        parts.health().isSpaceShort(0) || parts.health().status() instanceof DeviceStatus.LowSpace;
    boolean mayWait = rest == Rest.BUSY && ticker.read() - sealedNanos < BETWEEN_SEALS.toNanos();
    long garbage = end.offset() - neededBytes(end.volume());
    if (parts.volumes().sealed().containsKey(end.volume())
        || (isShort ? garbage < CompactionPolicy.LEAST_GARBAGE : mayWait || garbage < LEAST_TO_SEAL)
        || policy
            .choose(
                Map.of(end.volume(), end.offset()),
                this::neededBytes,
                space(rest, isShort),
                volume -> false)
            .isEmpty()) {
      return;
    }
    CompletableFuture<OptionalInt> begun = new CompletableFuture<>();
    if (parts.health().makeRoom(WORKING_ROOM) > 0
        && tools.queue().add(new Request.BeginVolume(begun)) == null) {
      begun.join();
      sealedNanos = ticker.read();
    }
  }

  /// Rewrites one volume, however little garbage it has.
  ///
  /// @return whether it is gone
  synchronized boolean force(int volume) throws KeyValueFault {
    if (parts.volumes().sealed().containsKey(volume)
        && !loop.isStopped()
        && !parts.health().isOver()) {
      try {
        compact(volume);
      } finally {
        progress(0, 0);
      }
    }
    return !parts.volumes().sealed().containsKey(volume);
  }

  private OptionalInt choose(Set<Integer> excluded, int last, Rest rest) {
    return policy.choose(
        parts.volumes().sealed(),
        this::neededBytes,
        space(rest, isSpaceShort()),
        volume -> volume > last || excluded.contains(volume));
  }

  /// Live bytes. This includes gone records while an older volume remains that may have the records
  /// whose return they prevent.
  private long neededBytes(int volume) {
    return neededBytes(volume, volume);
  }

  /// The same if all volumes from the first on are rewritten before it.
  private long neededBytes(int volume, int first) {
    return index.liveBytes(volume)
        + index.goneBytes(volume, from -> parts.volumes().oldest(from, first).isPresent());
  }

  private void compact(int volume) throws KeyValueFault {
    if (kept.contains(volume)) {
      return;
    }
    progress(volume, sizeOf(volume));
    try {
      shortenUntilItFits(volume);
      if (index.refersTo(volume)) {
        empty(volume, sizeOf(volume));
      }
      if (!index.refersTo(volume) && parts.remains().hasKept(volume, 0)) {
        remove(volume, sizeOf(volume));
      }
    } catch (VolumeRewrite.Stopped e) {
      LOG.debug("{}", e.getMessage());
    } catch (KeyValueFault e) {
      throw e;
    } catch (DiskOutOfHandles | DiskFull e) {
      LOG.warn(
          "cannot rewrite volume {} now; the next pass tries again: {}", volume, e.getMessage());
    } catch (IOException e) {
      LOG.error("cannot rewrite volume {}, which stays as it is", volume, e);
      failed.add(volume);
      report = report.failed(failed.size());
    } finally {
      pacer.rest();
    }
  }

  private long sizeOf(int volume) {
    return parts.volumes().sealed().getOrDefault(volume, 0L);
  }

  /// How much may be copied before space comes back. The other half of the room stays for deletions
  /// and the index.
  private long step() {
    return parts.health().makeRoom(WORKING_ROOM) / 2;
  }

  private void shortenUntilItFits(int volume) throws IOException {
    if (neededBytes(volume) == 0 || neededBytes(volume) <= step()) {
      return;
    }
    VolumeTail tail = VolumeTail.of(tools, volume, sizeOf(volume));
    for (long step = step(); neededBytes(volume) > step; step = step()) {
      long size = sizeOf(volume);
      long end = tail.cut(size, step);
      if (size - end > step) {
        parts.health().makeRoom(size - end + WORKING_ROOM);
      }
      if (end == VolumeInfo.FIRST_RECORD) {
        return;
      }
      if (!emptyTail(volume, end, size) || !cut(volume, end)) {
        throw new VolumeRewrite.Stopped(volume);
      }
      report = report.freed(size - end);
    }
  }

  /// @return whether the index refers to nothing there any more
  private boolean emptyTail(int volume, long from, long size) throws IOException {
    for (int walk = 0; walk < WALKS_OF_A_TAIL; walk++) {
      VolumeRewrite rewrite = new VolumeRewrite(tools, volume, from);
      report = report.moved(rewrite.run(size));
      if (rewrite.foundDamage()) {
        report = report.moved(rewrite.runOverIndex());
      }
      if (!rewrite.foundNeeded()) {
        return true;
      }
    }
    return false;
  }

  /// A start reads on from the index's position, so that must lie in a later volume.
  private boolean cut(int volume, long end) throws IOException {
    parts.table().leaveOut(volume);
    try {
      boolean mayCut = index.position().volume() > volume && parts.remains().hasKept(volume, end);
      if (!mayCut || !flusher.flushNow()) {
        return false;
      }
      DeviceHealth.Watch watch = parts.health().watch();
      try {
        return parts.volumes().shorten(volume, end);
      } catch (DiskOutOfHandles | DiskFull e) {
        throw e;
      } catch (DiskFault e) {
        parts.health().offline("shortening a volume failed", e);
        return false;
      } finally {
        watch.end();
      }
    } finally {
      parts.table().leaveOut(0);
    }
  }

  private void empty(int volume, long size) throws IOException {
    VolumeRewrite rewrite = new VolumeRewrite(tools, volume, VolumeInfo.FIRST_RECORD);
    report = report.moved(rewrite.run(size));
    if (index.refersTo(volume) && rewrite.foundDamage()) {
      report = report.moved(rewrite.runOverIndex());
    }
  }

  /// Removes a volume that nothing refers to, and that nothing can refer to any more.
  private void remove(int volume, long size) throws IOException {
    if (!flusher.flushNow()) {
      return;
    }
    DeviceHealth.Watch watch = parts.health().watch();
    try {
      parts.volumes().remove(volume);
      parts.health().foundMoreSpace();
      report = report.removed(size);
      LOG.info("removed volume {}, which held only garbage: {} bytes are free again", volume, size);
    } catch (DiskOutOfHandles e) {
      throw e;
    } catch (DiskFault e) {
      parts.health().offline("removing a volume failed", e);
    } finally {
      watch.end();
    }
  }

  private void progress(int volume, long size) {
    report = report.at(volume, size);
  }

  CompactionReport report() {
    return report;
  }

  /// The compactor's thread. When it is stopped, it ends the pass as soon as it can.
  BackgroundLoop loop() {
    return loop;
  }
}
