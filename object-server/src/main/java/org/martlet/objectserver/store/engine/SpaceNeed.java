package org.martlet.objectserver.store.engine;

import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.model.Facet;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.Reserves;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.Registers;
import org.martlet.objectserver.store.InlineBody;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.StagedBlob;
import org.martlet.objectserver.volume.Envelope;

/// What a mutation needs of a device's free space, as a pure function of it and the current state.
///
/// @param bytes an estimate, without a body that is in a file of its own already
record SpaceNeed(SpaceUse use, long bytes) {
  /// About a record's header, and its entry in the index.
  private static final int OVERHEAD = 256;

  static SpaceNeed of(Mutation mutation, Current there) {
    return switch (mutation) {
      case Mutation.Attended attended -> of(attended.change(), there);
      case Mutation.Forget forget -> new SpaceNeed(SpaceUse.DELETION, 0);
      case Mutation.Put put -> of(put.record(), put.body(), there);
      case Mutation.Apply apply -> of(apply.record(), apply.body().orElse(null), there);
      case Mutation.Delete delete -> {
        SpaceNeed need = of(delete.record(), null, there);
        yield delete.key().isOfVersion()
            ? new SpaceNeed(need.use().orMore(SpaceUse.MARKER), need.bytes())
            : need;
      }
      case Mutation.Post post ->
          amending(there, SpaceUse.METADATA, post.metadata().headers().encodedLength());
      case Mutation.SetRegisters set -> {
        boolean removes = !set.values().getOrDefault(Registers.DECISION, "").isEmpty();
        yield amending(
            there,
            removes ? SpaceUse.CLEANUP : SpaceUse.METADATA,
            set.over(Registers.NONE).encodedLength());
      }
    };
  }

  /// The whole record is written again.
  private static SpaceNeed amending(Current there, SpaceUse use, long more) {
    Envelope old = there.envelope();
    return new SpaceNeed(use, OVERHEAD + more + (old == null ? 0 : Envelope.sizeOf(old.record())));
  }

  private static SpaceNeed of(ObjectRecord record, @Nullable NewBody body, Current there) {
    SpaceUse use = kindOf(record, body, there.entry()).orMore(Reserves.useOf(record.path()));
    long inline = body instanceof InlineBody bytes ? bytes.size() : 0;
    return switch (use) {
      case DATA -> new SpaceNeed(use, inline);
      case DELETION -> new SpaceNeed(use, 0);
      case METADATA, SERVICE, REBUILD, MARKER, CLEANUP, CLUSTER ->
          new SpaceNeed(use, OVERHEAD + Envelope.sizeOf(record) + inline);
    };
  }

  /// Tenants can send any number of tombstones. Only those that end something are bounded by what
  /// is stored; one that replaces a tombstone at least leaves garbage for compaction.
  private static SpaceUse kindOf(
      ObjectRecord record, @Nullable NewBody body, @Nullable IndexEntry entry) {
    ObjectClocks old = entry == null ? null : entry.clocks();
    if (record.state().isLive()) {
      if (old != null && LedgerMark.isLedger(record.path())) {
        // Parts are removed only after their ledger is closed.
        return SpaceUse.CLEANUP;
      }
      boolean hasBytes =
          (body instanceof InlineBody || body instanceof StagedBlob) && body.size() > 0;
      return hasBytes ? SpaceUse.DATA : SpaceUse.METADATA;
    }
    if (old == null || record.key().facet() == Facet.CLAIM) {
      return SpaceUse.METADATA;
    }
    if (record.state().data().isMarker()) {
      return old.isLive() ? SpaceUse.DELETION : SpaceUse.METADATA;
    }
    return old.isLive() || old.isMarker() ? SpaceUse.DELETION : SpaceUse.SERVICE;
  }
}
