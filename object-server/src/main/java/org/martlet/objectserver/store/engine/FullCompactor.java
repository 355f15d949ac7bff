package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.protocol.FullCompaction;
import org.martlet.objectserver.audit.BlobSweep;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rewrites all volumes and the index when an operator asks, so that no file keeps data that was
/// replaced before. Afterwards, every record of the device has passed the committer since the
/// start, which has counted those in the clear.
///
/// - Threads: any. The work has a thread only while it runs, at the pace of the [Compactor].
final class FullCompactor {
  private static final Logger LOG = LoggerFactory.getLogger(FullCompactor.class);

  private final DeviceParts parts;
  private final CommitQueue queue;
  private final Committer committer;
  private final Compactor compactor;
  private final BlobRemover remover;
  private final Quarantine quarantine;
  private final ThreadFactory threads;

  /// Taken while a volume is in use.
  private final Semaphore files = new Semaphore(1);

  private volatile FullCompaction report = FullCompaction.NONE;

  FullCompactor(
      DeviceParts parts,
      CommitQueue queue,
      Committer committer,
      Compactor compactor,
      BlobRemover remover,
      Quarantine quarantine,
      ThreadFactory threads) {
    this.parts = parts;
    this.queue = queue;
    this.committer = committer;
    this.compactor = compactor;
    this.remover = remover;
    this.quarantine = quarantine;
    this.threads = threads;
  }

  FullCompaction report() {
    return report;
  }

  /// Starts the work, unless it is running.
  synchronized void start() {
    if (!report.isRunning()) {
      report = FullCompaction.running(0);
      Thread thread = threads.newThread(this::run);
      thread.setName("compact-fully");
      thread.start();
    }
  }

  /// Waits until volumes may be closed, after the compactor was stopped. Closing the index ends the
  /// rest of the work.
  boolean hasLeftVolumes(Duration limit) throws InterruptedException {
    boolean isFree = files.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS);
    if (isFree) {
      files.release();
    }
    return isFree;
  }

  private void run() {
    FullCompaction result = FullCompaction.failed("the device has failed; see its server's log");
    try {
      result = compact();
    } catch (KeyValueFault | RuntimeException e) {
      LOG.warn("a full compaction has ended early", e);
    } finally {
      report = result;
    }
  }

  private FullCompaction compact() throws KeyValueFault {
    long before = committer.unencrypted();
    CompletableFuture<OptionalInt> first = new CompletableFuture<>();
    if (parts.health().refusal(SpaceUse.DELETION, 0) != null
        || queue.add(new Request.BeginVolume(first)) != null
        || first.join().isEmpty()) {
      return FullCompaction.failed("the device is full, busy or offline");
    }
    SortedMap<Integer, Long> old = parts.volumes().sealed().headMap(first.join().getAsInt());
    long left = old.values().stream().mapToLong(Long::longValue).sum();
    for (Map.Entry<Integer, Long> volume : old.entrySet()) {
      report = FullCompaction.running(left);
      if (!isRemoved(volume.getKey())) {
        return FullCompaction.failed(
            "volume "
                + volume.getKey()
                + " stays: there is no room for its copy, or see the server's log");
      }
      left -= volume.getValue();
    }
    report = FullCompaction.running(0);
    if (!sweepBlobs()) {
      return FullCompaction.failed("the device is busy, or its blobs cannot be listed");
    }
    remover.removeWaiting();
    quarantine.clean();
    parts.index().compactFully();
    return FullCompaction.done(committer.unencrypted() - before, quarantine.report().files());
  }

  /// A start finds almost all files that a crash has left, but not all.
  private boolean sweepBlobs() throws KeyValueFault {
    BlobSweep sweep = new BlobSweep(parts.blobs(), parts.index());
    try {
      for (String directory : parts.blobs().directories()) {
        List<Long> suspects = sweep.unreferenced(directory);
        if (!suspects.isEmpty() && !isSwept(suspects)) {
          return false;
        }
      }
    } catch (KeyValueFault e) {
      throw e;
    } catch (IOException e) {
      LOG.warn("a full compaction cannot list the blobs", e);
      return false;
    }
    // The committer moves the files after its answer, and before the next request.
    return isSwept(List.of());
  }

  private boolean isSwept(List<Long> suspects) {
    CompletableFuture<Integer> answer = new CompletableFuture<>();
    if (queue.add(new Request.Sweep(suspects, answer)) != null) {
      return false;
    }
    answer.join();
    return !parts.health().isOver();
  }

  /// A body stays behind if its metadata changes while it is copied.
  private boolean isRemoved(int volume) throws KeyValueFault {
    boolean isGone = false;
    files.acquireUninterruptibly();
    try {
      for (int attempt = 0; attempt < 5 && !isGone; attempt++) {
        isGone = compactor.force(volume);
      }
    } finally {
      files.release();
    }
    return isGone;
  }
}
