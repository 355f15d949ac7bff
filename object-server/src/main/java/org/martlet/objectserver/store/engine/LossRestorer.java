package org.martlet.objectserver.store.engine;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.martlet.common.protocol.UploadNames;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.volume.BlockChecksums;
import org.martlet.objectserver.volume.BlockReader;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.RescueReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// After a rebuild of the index, stores the lost versions and fragments again whose last log entry
/// and bytes can be read after all, in their places or in `quarantine/`. They are merged like the
/// replicas of a peer, and nothing in quarantine is changed.
///
/// - Threads: the one that opens the device, before compaction begins.
record LossRestorer(DeviceStore store, ObjectReads reads, RescueReader rescue) {
  private static final Logger LOG = LoggerFactory.getLogger(LossRestorer.class);

  /// The last entry that a key had before it was lost.
  record LastEntry(long sequence, RecordLocation at) {}

  /// @param inLog those that the rebuild has met
  /// @param overlooked entries that were away while their keys were changed
  /// @return false if the device has failed to take one of the overlooked entries
  boolean restore(Map<ObjectKey, LastEntry> inLog, Map<ObjectKey, RecordLocation> overlooked)
      throws IOException {
    Map<ObjectKey, LastEntry> last = new HashMap<>(inLog);
    for (RescueReader.Copy copy : rescue.quarantined()) {
      IndexEntry now = reads.anyEntry(copy.header().key());
      // A later one is of a write that a crash has torn.
      if (now != null && copy.header().sequence() <= now.sequence()) {
        last.merge(
            copy.header().key(),
            new LastEntry(copy.header().sequence(), copy.at()),
            (one, other) -> one.sequence < other.sequence ? other : one);
      }
    }
    last.forEach((key, lost) -> restore(key, lost.at, false));
    boolean isComplete = true;
    for (var entry : overlooked.entrySet()) {
      isComplete &= restore(entry.getKey(), entry.getValue(), true);
    }
    return isComplete;
  }

  /// @return false if the entry is sound, but the device cannot read or store it now
  @CanIgnoreReturnValue
  private boolean restore(ObjectKey key, RecordLocation at, boolean isOverlooked) {
    try {
      Envelope envelope = rescue.envelope(key, at).orElse(null);
      if (envelope != null && (isOverlooked ? isPresent(key) : isLost(envelope.record()))) {
        restore(key, at, envelope);
      }
      return true;
    } catch (IOException e) {
      LOG.warn("{} stays lost: {}", key, e.toString());
      return e instanceof StoreFault.Damaged || !(e instanceof StoreFault);
    }
  }

  private boolean isPresent(ObjectKey key) throws StoreFault {
    IndexEntry now = reads.entry(key);
    return now != null && now.isPresent();
  }

  private void restore(ObjectKey key, RecordLocation at, Envelope envelope) throws IOException {
    DataVersion data = envelope.record().state().data();
    if (data.deleted()) {
      merge(envelope, Optional.empty());
    } else if (data.isCoded()) {
      merge(envelope, Optional.of(NewBody.inFragments(data.size(), envelope.bodyCrc())));
    } else {
      try (BlockReader body =
          rescue
              .body(key, envelope.bodyOf(at), data.size(), OptionalInt.of(envelope.bodyCrc()))
              .orElseThrow(() -> new IOException("its bytes are missing"))) {
        copy(envelope, body, data.size());
      }
    }
  }

  /// Of the records that leave no loss record, only fragments and open uploads are restored. The
  /// others are working state, which has begun anew.
  private boolean isLost(ObjectRecord record) throws StoreFault {
    ObjectKey key = record.key();
    DataVersion data = record.state().data();
    boolean isUpload = key.isOwn() && UploadNames.containerOfUploads(record.path()).isPresent();
    if (data.loss().isPresent()) {
      return false;
    }
    IndexEntry now = reads.entry(key);
    return (now == null || now.clocks() == null)
        ? ((key.isFragment() || isUpload) && reads.isQuarantined(key))
        : (now.isLoss() && now.clocks().data().equals(data.timestamp()));
  }

  private void copy(Envelope envelope, BlockReader body, long size) throws IOException {
    if (size <= store.inlineLimit()) {
      List<ByteBuffer> blocks = new ArrayList<>();
      for (int block = 0; block < BlockChecksums.count(size); block++) {
        blocks.add(read(body, block));
      }
      merge(envelope, Optional.of(NewBody.inline(blocks)));
      return;
    }
    try (BlobWriter writer = store.newBlob()) {
      for (int block = 0; block < BlockChecksums.count(size); block++) {
        writer.write(read(body, block));
      }
      merge(envelope, Optional.of(writer.finish()));
    }
  }

  private static ByteBuffer read(BlockReader body, int block) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(body.blockLength(block));
    body.readBlocks(block, bytes);
    return bytes.flip();
  }

  private void merge(Envelope envelope, Optional<NewBody> body) throws IOException {
    if (body.isPresent() && body.get().crc32c() != envelope.bodyCrc()) {
      throw new IOException("the bytes in its place are those of another body");
    }
    DueTargets due = new DueTargets(envelope.due());
    MutationOutcome outcome =
        store.submit(new Mutation.Apply(envelope.record(), body, Precondition.NONE, due)).join();
    if (outcome instanceof MutationOutcome.Stored) {
      LOG.warn("{} was lost, and is restored", envelope.record().path());
    } else if (outcome instanceof MutationOutcome.Refusal refusal) {
      throw new StoreFault("the device does not take it now: " + refusal, refusal);
    } else if (!(outcome instanceof MutationOutcome.Superseded)) {
      throw new IOException("the device does not take it: " + outcome);
    }
  }
}
