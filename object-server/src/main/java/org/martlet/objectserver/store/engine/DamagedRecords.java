package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.replication.Loss;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.Losses;
import org.martlet.objectserver.store.QuarantineListener;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.MalformedRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has the committer replace the records that reads, scrubbing and compaction find damaged.
///
/// - Threads: any platform thread except the committer's; blocks.
final class DamagedRecords implements ObjectReads.Damage, Losses {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedRecords.class);

  private final DeviceParts parts;
  private final CommitQueue queue;
  private volatile QuarantineListener listener = (key, recorded) -> {};

  DamagedRecords(DeviceParts parts, CommitQueue queue) {
    this.parts = parts;
    this.queue = queue;
  }

  void tell(QuarantineListener ofQuarantined) {
    listener = ofQuarantined;
  }

  @Override
  public void report(ObjectKey key, IndexEntry found, IOException reason) {
    Optional<Envelope> sound;
    try {
      sound = envelope(key, found);
    } catch (DiskFault e) {
      // Its name and its locks may be sound. The next read finds the damage again.
      LOG.error("{} is damaged, but its record cannot be read now", key, e);
      return;
    }
    LOG.error(
        "{} is damaged and goes to quarantine",
        sound.map(one -> one.record().path() + " (" + key + ")").orElseGet(key::toString),
        reason);
    Optional<Envelope> successor =
        sound.isPresent()
            ? Successors.of(sound.get())
            : Successors.of(key, found, Optional.empty());
    if (successor.map(DamagedRecords::isLoss).orElse(found.isLive())) {
      parts.remains().keep(found);
    }
    if (replace(key, found, successor)) {
      if (key.isFragment()) {
        parts.remains().note(key.policy(), FragmentRecords.name(key));
      }
      parts.health().faults().quarantined();
      listener.quarantined(key, successor.isPresent());
    }
  }

  private static boolean isLoss(Envelope envelope) {
    return envelope.record().state().data().loss().isPresent();
  }

  private Optional<Envelope> envelope(ObjectKey key, IndexEntry entry) throws DiskFault {
    try {
      return Optional.of(parts.records().readEnvelope(key, entry.record()));
    } catch (MalformedRecord damaged) {
      return Optional.empty();
    }
  }

  private boolean replace(ObjectKey key, IndexEntry found, Optional<Envelope> successor) {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    return queue.add(new Request.Quarantine(key, found, successor, answer)) == null
        && answer.join();
  }

  @Override
  public void name(ObjectKey key, ObjectPath path) throws StoreFault {
    IndexEntry entry =
        IndexQuery.run(parts, index -> Optional.ofNullable(index.get(key))).orElse(null);
    if (entry != null
        && entry.clocks() != null
        && entry.clocks().loss().equals(Optional.of(Loss.NAME))) {
      Optional<Envelope> successor = Successors.of(key, entry, Optional.of(path));
      if (replace(key, entry, successor) && successor.isEmpty()) {
        LOG.error("{} is damaged and goes to quarantine", path);
        listener.quarantined(key, false);
      }
    }
  }

  @Override
  public long count() {
    return parts.index().losses().count();
  }

  @Override
  public List<ObjectRecord> first(int limit) throws StoreFault {
    List<ObjectRecord> records = new ArrayList<>();
    for (var one : IndexQuery.run(parts, index -> index.losses().first(limit))) {
      try {
        envelope(one.key(), one.entry()).map(Envelope::record).ifPresent(records::add);
      } catch (DiskFault e) {
        throw ObjectReads.readFault(e);
      }
    }
    return records;
  }
}
