package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.OpenBody;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;
import org.martlet.objectserver.volume.BlobFiles;
import org.martlet.objectserver.volume.BlobReader;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.MalformedRecord;
import org.martlet.objectserver.volume.RecordBlocks;
import org.martlet.objectserver.volume.RecordKind;
import org.martlet.objectserver.volume.RecordReader.WholeRecord;
import org.martlet.objectserver.volume.Sweeps;

/// Finds and verifies objects.
///
/// If an object seems damaged, it is looked up again. Only if the index still points to the same
/// place is it damaged. Otherwise it has changed in the meantime, and is read again.
///
/// Threads: any platform thread except the committer's.
final class ObjectReads {
  private static final int ATTEMPTS = 8;

  private final DeviceParts parts;
  private final BufferPool buffers;
  private final Damage damage;

  /// Only for a hard disk.
  private final Optional<Sweeps> sweeps;

  /// Handles damaged objects.
  interface Damage {
    /// Quarantines the object if it still is in the place where the damage was found. Returns when
    /// that is decided.
    void report(ObjectKey key, IndexEntry found, IOException reason);
  }

  private interface Reader<T> {
    T read(ObjectKey key, IndexEntry entry) throws DiskFault, MalformedRecord, NoSuchFileException;
  }

  private interface BlobOpener {
    BlobReader open(BlobFiles files, long id, long size, int crc32c)
        throws DiskFault, MalformedRecord, NoSuchFileException;
  }

  ObjectReads(DeviceParts parts, BufferPool buffers, Damage damage) {
    this.parts = parts;
    this.buffers = buffers;
    this.damage = damage;
    this.sweeps = parts.kind() == DiskKind.HDD ? Optional.of(new Sweeps()) : Optional.empty();
  }

  /// The entry of an object or tombstone; null if there is neither.
  @Nullable IndexEntry entry(ObjectKey key) throws StoreFault {
    IndexEntry entry = anyEntry(key);
    return entry == null || !entry.isPresent() ? null : entry;
  }

  /// The entry of a key, including gone ones; null if the device has never had the key.
  @Nullable IndexEntry anyEntry(ObjectKey key) throws StoreFault {
    parts.health().checkReadable();
    try {
      return parts.index().get(key);
    } catch (KeyValueFault e) {
      throw indexFault(parts.health(), e);
    } catch (IllegalStateException e) {
      throw new StoreFault("the device is closed", e);
    }
  }

  boolean isQuarantined(ObjectKey key) throws StoreFault {
    IndexEntry entry = anyEntry(key);
    if (entry == null || entry.isPresent()) {
      return false;
    }
    try {
      return parts.records().readKind(key, entry.record()) == RecordKind.QUARANTINE;
    } catch (MalformedRecord e) {
      // The record has just moved, or is damaged itself.
      return !entry.equals(anyEntry(key)) && isQuarantined(key);
    } catch (DiskFault e) {
      throw readFault(e);
    }
  }

  static StoreFault indexFault(DeviceHealth health, KeyValueFault e) {
    health.offline("reading the index failed", e);
    return new StoreFault("reading the index failed", e);
  }

  Optional<StoredObject> read(ObjectKey key) throws StoreFault {
    return attempt(
        key,
        (k, entry) ->
            new StoredObject(
                parts.records().readEnvelope(k, entry.record()).record(), entry.sequence()));
  }

  /// The envelope of the record in this entry; null if it is damaged (and quarantined), or has
  /// moved.
  @Nullable Envelope envelope(ObjectKey key, IndexEntry entry) throws StoreFault {
    try {
      return parts.records().readEnvelope(key, entry.record());
    } catch (MalformedRecord e) {
      if (entry.equals(entry(key))) {
        damage.report(key, entry, e);
      }
      return null;
    } catch (DiskFault e) {
      throw readFault(e);
    }
  }

  Optional<OpenObject> open(ObjectKey key) throws StoreFault {
    return attempt(key, (k, entry) -> open(k, entry, usualOpener()));
  }

  Optional<OpenObject> openWhole(ObjectKey key) throws StoreFault {
    return attempt(key, (k, entry) -> open(k, entry, BlobReader::openAtFront));
  }

  Optional<OpenBody> openBody(ObjectKey key) throws StoreFault {
    return attempt(key, this::openBody);
  }

  private OpenBody openBody(ObjectKey key, IndexEntry entry)
      throws DiskFault, MalformedRecord, NoSuchFileException {
    long size = Objects.requireNonNull(entry.clocks()).size();
    if (sweeps.isPresent()
        && entry.body() instanceof BodyLocation.InBlob blob
        && BlobReader.vouchesForItself(size)) {
      BlobReader reader = BlobReader.openAlone(parts.blobs(), blob.id(), size);
      reader.readAheadIn(sweeps.get());
      return new BlockwiseBody(size, reader, buffers, reason -> damage.report(key, entry, reason));
    }
    return open(key, entry, usualOpener());
  }

  private BlobOpener usualOpener() {
    return sweeps.isPresent() ? BlobReader::openAtFront : BlobReader::open;
  }

  private <T> Optional<T> attempt(ObjectKey key, Reader<T> reader) throws StoreFault {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      IndexEntry entry = entry(key);
      if (entry == null) {
        return Optional.empty();
      }
      try {
        return Optional.of(reader.read(key, entry));
      } catch (MalformedRecord | NoSuchFileException e) {
        if (entry.equals(entry(key))) {
          damage.report(key, entry, e);
          throw new StoreFault.Damaged(key.hash() + " is damaged: " + e.getMessage());
        }
      } catch (DiskFault e) {
        throw readFault(e);
      }
    }
    throw new StoreFault(key.hash() + " changes too fast to be read", new MutationOutcome.Busy());
  }

  static StoreFault readFault(DiskFault e) {
    return e instanceof DiskOutOfHandles
        ? new StoreFault(e.getMessage(), new MutationOutcome.Busy())
        : new StoreFault("reading failed", e);
  }

  private OpenObject open(ObjectKey key, IndexEntry entry, BlobOpener blobs)
      throws DiskFault, MalformedRecord, NoSuchFileException {
    return switch (entry.body()) {
      case BodyLocation.InRecord body ->
          body.at().length() > BufferPool.LARGEST
              ? openLong(key, entry, body)
              : openInline(key, entry, body);
      case BodyLocation.InBlob blob ->
          entry.isLoss() ? openBodiless(key, entry) : openBlob(key, entry, blob.id(), blobs);
      case BodyLocation.None none -> openBodiless(key, entry);
      case BodyLocation.InFragments fragments -> openBodiless(key, entry);
    };
  }

  private OpenObject openBodiless(ObjectKey key, IndexEntry entry)
      throws DiskFault, MalformedRecord {
    Envelope envelope = parts.records().readEnvelope(key, entry.record());
    StoredObject object = new StoredObject(envelope.record(), entry.sequence());
    return new InlineOpenObject(object, envelope.bodyCrc(), ByteBuffer.allocate(0), () -> {});
  }

  private OpenObject openInline(ObjectKey key, IndexEntry entry, BodyLocation.InRecord body)
      throws DiskFault, MalformedRecord {
    ByteBuffer buffer = buffers.take(body.at().length());
    try {
      WholeRecord whole = parts.records().readWhole(key, body.at(), buffer);
      Envelope newest =
          body.at().equals(entry.record())
              ? whole.envelope()
              : parts.records().readEnvelope(key, entry.record());
      StoredObject object = new StoredObject(newest.record(), entry.sequence());
      return new InlineOpenObject(
          object, whole.bodyCrc(), whole.body(), () -> buffers.give(buffer));
    } catch (DiskFault | MalformedRecord | RuntimeException e) {
      buffers.give(buffer);
      throw e;
    }
  }

  private OpenObject openLong(ObjectKey key, IndexEntry entry, BodyLocation.InRecord body)
      throws DiskFault, MalformedRecord {
    Envelope later =
        body.at().equals(entry.record()) ? null : parts.records().readEnvelope(key, entry.record());
    RecordBlocks reader = parts.records().openBlocks(key, body.at(), sweeps);
    Envelope newest = later == null ? reader.envelope() : later;
    return new BlockwiseOpenObject(
        new StoredObject(newest.record(), entry.sequence()),
        reader,
        buffers,
        reason -> damage.report(key, entry, reason));
  }

  private OpenObject openBlob(ObjectKey key, IndexEntry entry, long id, BlobOpener blobs)
      throws DiskFault, MalformedRecord, NoSuchFileException {
    Envelope envelope = parts.records().readEnvelope(key, entry.record());
    StoredObject object = new StoredObject(envelope.record(), entry.sequence());
    long size = envelope.record().state().data().size();
    int crc32c = envelope.bodyCrc();
    BlobReader reader = blobs.open(parts.blobs(), id, size, crc32c);
    sweeps.ifPresent(reader::readAheadIn);
    return new BlockwiseOpenObject(
        object, reader, buffers, reason -> damage.report(key, entry, reason));
  }
}
