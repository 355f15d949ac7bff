package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.recon.CompactionReport;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Frees the space of overwritten and deleted objects: copies the live records of volumes that are
/// mostly garbage, and removes these volumes.
///
/// A volume is removed only when the index no longer refers to it, and that index is on stable
/// storage. So a crash at any moment does no harm: it leaves a volume of garbage, which the next
/// pass removes.
final class Compactor {
  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  /// Less garbage is not worth a new volume.
  private static final long LEAST_GARBAGE = 64 << 10;

  private final ObjectIndex index;
  private final DeviceParts parts;
  private final IndexFlusher flusher;
  private final CompactionPolicy policy;
  private final VolumeRewrite.Tools tools;
  private final BackgroundLoop loop;
  private final Pacer pacer;
  private final long volumeLimit;
  private final Set<Integer> failed = new HashSet<>();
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
    this.parts = parts;
    this.index = parts.index();
    this.flusher = flusher;
    this.policy = new CompactionPolicy(config.garbageShare());
    this.loop = pacers.loop(name, config.interval(), this::pass);
    this.pacer = pacers.of(config.bytesPerSecond(), this::isSpaceShort);
    this.tools =
        new VolumeRewrite.Tools(parts, queue, damage, new BufferPool(), this::pace, this::goesOn);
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

  /// Rewrites all volumes that have enough garbage. Volumes that the pass itself writes wait for
  /// the next one, so that every pass ends.
  synchronized void pass() {
    try {
      sealIfWorthIt();
      Set<Integer> tried = new HashSet<>(failed);
      SortedMap<Integer, Long> sealed = parts.volumes().sealed();
      int last = sealed.isEmpty() ? 0 : sealed.lastKey();
      OptionalInt volume = choose(tried, last);
      while (volume.isPresent() && !loop.isStopped() && !parts.health().isOver()) {
        tried.add(volume.getAsInt());
        compact(volume.getAsInt());
        volume = choose(tried, last);
      }
    } catch (KeyValueFault e) {
      parts.health().offline("reading the index failed", e);
    } catch (RuntimeException | Error e) {
      parts.health().offline("compaction failed", e);
      throw e;
    } finally {
      progress(0, 0);
    }
  }

  /// A full device may never finish its open volume, whose garbage would then stay.
  private void sealIfWorthIt() {
    LogPosition end = index.position();
    if (!parts.health().isSpaceShort(0)
        || parts.volumes().sealed().containsKey(end.volume())
        || end.offset() - neededBytes(end.volume()) < LEAST_GARBAGE
        || parts.health().refusal(SpaceUse.DELETION, 0) != null) {
      return;
    }
    CompactionPolicy.Space space = new CompactionPolicy.Space(true, parts.health().roomAtAll(), 0);
    CompletableFuture<OptionalInt> begun = new CompletableFuture<>();
    if (policy
            .choose(Map.of(end.volume(), end.offset()), this::neededBytes, space, volume -> false)
            .isPresent()
        && tools.queue().add(new Request.BeginVolume(begun)) == null) {
      begun.join();
    }
  }

  /// Rewrites one volume, however little garbage it has.
  ///
  /// @return whether it is gone
  synchronized boolean force(int volume) throws KeyValueFault {
    if (parts.volumes().sealed().containsKey(volume)
        && !loop.isStopped()
        && !parts.health().isOver()
        && neededBytes(volume) <= parts.health().roomAtAll()) {
      try {
        compact(volume);
      } finally {
        progress(0, 0);
      }
    }
    return !parts.volumes().sealed().containsKey(volume);
  }

  private OptionalInt choose(Set<Integer> excluded, int last) {
    return policy.choose(
        parts.volumes().sealed(),
        this::neededBytes,
        new CompactionPolicy.Space(
            isSpaceShort(), parts.health().roomAtAll(), parts.health().freeShare()),
        volume -> volume > last || excluded.contains(volume));
  }

  /// Live bytes. This includes gone records while an older volume remains that may have the records
  /// whose return they prevent.
  private long neededBytes(int volume) {
    return index.liveBytes(volume)
        + index.goneBytes(volume, from -> parts.volumes().oldest(from, volume).isPresent());
  }

  private void compact(int volume) throws KeyValueFault {
    long size = parts.volumes().sealed().getOrDefault(volume, 0L);
    progress(volume, size);
    try {
      if (index.refersTo(volume) && parts.health().refusal(SpaceUse.DELETION, 0) == null) {
        empty(volume, size);
      }
      if (!index.refersTo(volume)) {
        remove(volume, size);
      }
    } catch (VolumeRewrite.Stopped e) {
      LOG.debug("{}", e.getMessage());
    } catch (KeyValueFault e) {
      throw e;
    } catch (DiskOutOfHandles e) {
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

  private void empty(int volume, long size) throws IOException {
    VolumeRewrite rewrite = new VolumeRewrite(tools, volume);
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
      report = report.freed(size);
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
