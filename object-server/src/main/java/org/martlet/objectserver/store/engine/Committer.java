package org.martlet.objectserver.store.engine;

import com.google.common.base.Ticker;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.recon.WrittenReport;
import org.martlet.objectserver.store.DeviceTimes;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.StagedBlob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The only thread that changes a device. In a loop, it takes all requests that wait and commits
/// them as one group.
///
/// If the file system is full, only this group fails. After any other fault of a write, a sync or
/// the index, the device goes offline. Nothing is retried, because nobody knows what the disk holds
/// after such a fault. No exception ends the thread: a device without a committer would look
/// healthy and never answer.
final class Committer implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(Committer.class);

  private final DeviceParts parts;
  private final CommitQueue queue;
  private final IndexFlusher flusher;
  private final BlobRemover remover;
  private final DeviceTimes times;
  private final Ticker ticker;
  private final LongAdder unencrypted = new LongAdder();
  private volatile WrittenReport written = WrittenReport.NOTHING;

  Committer(
      DeviceParts parts,
      CommitQueue queue,
      IndexFlusher flusher,
      BlobRemover remover,
      DeviceTimes times,
      Ticker ticker) {
    this.parts = parts;
    this.queue = queue;
    this.flusher = flusher;
    this.remover = remover;
    this.times = times;
    this.ticker = ticker;
  }

  /// Commits groups until the queue is closed and empty.
  @Override
  @SuppressWarnings("ThreadPriorityCheck") // only speed depends on the yield
  public void run() {
    for (List<Request> group = queue.take(); !group.isEmpty(); group = queue.take()) {
      try {
        if (!parts.health().isOver()) {
          commit(group);
        }
      } catch (Throwable e) {
        parts.health().offline("the committer failed", e);
      }
      if (parts.health().isOver()) {
        refuse(group);
      }
      if (group.size() > 1) {
        // Several clients write. If the processors are busy, their next requests are among the work
        // that waits for one: letting it go first makes groups larger, and syncs fewer. With an
        // idle processor, this returns at once. See docs/adr/0021-batches-and-caches.md.
        Thread.yield();
      }
    }
    trimLog();
  }

  private void trimLog() {
    try {
      if (!parts.health().isOver()) {
        parts.writer().finish();
      }
    } catch (DiskFault | RuntimeException e) {
      LOG.warn("the zeros at the end of the log stay until the next start", e);
    }
  }

  /// Counts what was written since the device was opened; from any thread.
  WrittenReport written() {
    return written;
  }

  /// The sum of [GroupLog#unencrypted] since the device was opened; from any thread.
  long unencrypted() {
    return unencrypted.sum();
  }

  private void refuse(List<Request> group) {
    GroupCommit.refuseAll(group, new MutationOutcome.Unavailable(parts.health().status()));
  }

  private void commit(List<Request> group) {
    GroupCommit commit = new GroupCommit(parts, queue, remover);
    long began = ticker.read();
    try {
      commit.run(group);
    } catch (DiskFull e) {
      outOfSpace(group, commit, e);
      return;
    } catch (DiskOutOfHandles e) {
      LOG.warn("a group could not be committed", e);
      takeBack(group, commit, new MutationOutcome.Busy());
      return;
    } catch (Throwable e) {
      parts.health().offline("commit failed", e);
      return;
    }
    times.committed(group.size(), ticker.read() - began);
    written = written.plus(commit.written());
    unencrypted.add(commit.unencrypted());
    commit.answer();
    flusher.committed(parts.index().position());
    DeviceHealth.Watch watch = parts.health().watch();
    try {
      commit.cleanUp();
    } catch (DiskOutOfHandles e) {
      LOG.warn("files that are no longer needed stay until the next audit", e);
    } catch (Throwable e) {
      parts.health().offline("removing files failed", e);
    } finally {
      watch.end();
    }
  }

  private void outOfSpace(List<Request> group, GroupCommit commit, DiskFull e) {
    LOG.warn("no space for a group of {}: {}", group.size(), e.getMessage());
    parts.health().foundFull();
    takeBack(group, commit, new MutationOutcome.InsufficientStorage());
  }

  private void takeBack(List<Request> group, GroupCommit commit, MutationOutcome.Refusal refusal) {
    DeviceHealth.Watch watch = parts.health().watch();
    try {
      commit.undo();
      for (StagedBlob blob : GroupCommit.blobsOf(group)) {
        parts.blobs().delete(blob.id());
      }
    } catch (Throwable e) {
      parts.health().offline("taking back a group failed", e);
      return;
    } finally {
      watch.end();
    }
    GroupCommit.refuseAll(group, refusal);
  }
}
