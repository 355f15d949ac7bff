package org.martlet.objectserver.salvage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskLock;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.index.SummaryItems;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.engine.ClosedDevice;
import org.martlet.objectserver.store.engine.OfflineDevice;
import org.martlet.objectserver.volume.BlobFiles;
import org.martlet.objectserver.volume.BlockReader;
import org.martlet.objectserver.volume.DamagedEntry;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.MalformedRecord;
import org.martlet.objectserver.volume.RecordHeader;
import org.martlet.objectserver.volume.RecordKind;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.RecordReader;
import org.martlet.objectserver.volume.RescueReader;
import org.martlet.objectserver.volume.VolumeDirectory;
import org.martlet.objectserver.volume.VolumeInfo;
import org.martlet.objectserver.volume.VolumeScanner;
import org.martlet.objectserver.volume.Volumes;

/// A device of which only `volumes/` and `blobs/` are needed. Its index and its summaries add what
/// damaged parts of the log held, so that an earlier state is not taken for the last one. Its
/// `quarantine/` adds the bytes of what a server has found damaged.
///
/// - Threads: one; blocks.
public final class SalvagedDevice implements Closeable {
  /// Receives all that the device knows, in any order and more than once.
  interface Findings {
    void entry(ObjectKey key, IndexEntry entry) throws IOException;

    void name(ObjectRecord record) throws IOException;
  }

  private final Disk disk;
  private final Path root;
  private final UUID id;
  private final Optional<String> cluster;
  private final VolumeDirectory directory;
  private final Volumes volumes;
  private final RescueReader rescue;
  private final List<Integer> gaps;
  private final DiskLock lock;
  private final List<String> doubts = new ArrayList<>();

  /// @throws DeviceRefused if it is no device, has a later format, or a server has it open
  public SalvagedDevice(Disk real, Path root) throws IOException {
    this.disk = new RescueDisk(real);
    this.root = root;
    Path log = root.resolve("volumes");
    if (!disk.list(root).contains("volumes")) {
      throw new DeviceRefused(
          root + " is not a disk of Martlet: it has no directory volumes. Is it mounted?");
    }
    Optional<DeviceIdentity> identity = identity(disk, root);
    if (identity.isPresent() && identity.get().formatVersion() > DeviceIdentity.FORMAT_VERSION) {
      throw new DeviceRefused(root + " was written by a later release: use that one");
    }
    this.cluster = identity.map(DeviceIdentity::clusterId);
    this.id =
        VolumeDirectory.writerOf(disk, log)
            .or(() -> identity.map(DeviceIdentity::device))
            .orElse(new UUID(0, 0));
    this.directory = new VolumeDirectory(disk, log, id);
    this.volumes = new Volumes(directory);
    BlobFiles blobs = new BlobFiles(disk, root.resolve("blobs"), root.resolve("quarantine"));
    this.gaps = ClosedDevice.volumesWithGaps(disk, root, directory, blobs);
    this.rescue = new RescueReader(disk, directory, blobs);
    this.lock =
        ClosedDevice.lockForReading(real, root)
            .orElseThrow(
                () ->
                    new DeviceRefused(
                        root + " is in use: stop its server, or name a snapshot of it"));
  }

  private static Optional<DeviceIdentity> identity(Disk disk, Path root) throws IOException {
    try {
      return Optional.of(DeviceIdentity.read(disk, root));
    } catch (DeviceRefused missingOrDamaged) {
      return Optional.empty();
    }
  }

  public Path root() {
    return root;
  }

  /// The id of its cluster; empty if `device.json` is lost.
  public Optional<String> cluster() {
    return cluster;
  }

  /// The damage of which [Catalog#add] could not tell which objects it has hit.
  public List<String> doubts() {
    return List.copyOf(doubts);
  }

  void scan(OfflineDevice.IndexOpener indexes, Findings to) throws IOException {
    readQuarantine(to);
    for (int volume : gaps) {
      doubts.add("a server has skipped damage in " + directory.path(volume));
    }
    LogPosition indexed = readIndex(indexes, to);
    List<VolumeInfo> found = directory.look().volumes();
    found.forEach(volumes::add);
    for (int number : directory.numbers()) {
      if (volumes.get(number) == null && number >= indexed.volume()) {
        doubts.add(directory.path(number) + " is missing, or has lost its header");
      }
    }
    for (int i = 0; i < found.size(); i++) {
      VolumeInfo volume = found.get(i);
      long known = readSummary(volume, to);
      if (volume.number() <= indexed.volume()) {
        known =
            volume.number() < indexed.volume() ? Long.MAX_VALUE : Math.max(known, indexed.offset());
      }
      long end =
          i + 1 == found.size() ? endOfNewest(volume, known) : volume.endBefore(found.get(i + 1));
      new VolumeScanner(volumes)
          .scan(
              volume.number(),
              volume.firstRecord(),
              Math.max(end, volume.size()),
              new Visitor(known, end, to));
    }
  }

  /// A copy may be of a write that was never acknowledged, so it gets no sequence. It only gives the
  /// bytes of a state that the log or the index has.
  private void readQuarantine(Findings to) throws IOException {
    for (RescueReader.Copy copy : rescue.quarantined()) {
      Optional<Envelope> envelope = rescue.envelope(copy.header().key(), copy.at());
      if (envelope.isPresent()) {
        int volume = copy.at().volume();
        to.entry(copy.header().key(), IndexEntry.of(envelope.get(), 0, copy.at(), 0, volume));
        to.name(envelope.get().record());
      }
    }
  }

  private long endOfNewest(VolumeInfo volume, long known) throws IOException {
    return known >= volume.size()
        ? volume.size()
        : new VolumeScanner(volumes).findEnd(volume, known, known).offset();
  }

  /// @return how far it covers the log
  private LogPosition readIndex(OfflineDevice.IndexOpener indexes, Findings to) throws IOException {
    try (ObjectIndex index =
        new ObjectIndex(
            indexes.open(Database.INDEX.directory(disk, root), ObjectIndex.families()),
            id,
            new byte[1])) {
      if (!index.load()) {
        return LogPosition.START;
      }
      index.forEach(to::entry);
      return index.position();
    } catch (KeyValueFault | DeviceRefused | DiskFault missingOrDamaged) {
      return LogPosition.START;
    }
  }

  /// @return how far it covers the volume without a gap
  private long readSummary(VolumeInfo volume, Findings to) throws IOException {
    AtomicLong covered = new AtomicLong(volume.firstRecord());
    directory
        .summaries()
        .read(
            volume.known(),
            block -> {
              for (var item : SummaryItems.decode(volume.number(), block).orElse(List.of())) {
                to.entry(item.key(), item.entry());
                covered.compareAndSet(item.entry().record().offset(), item.entry().record().end());
              }
            });
    return covered.get();
  }

  private final class Visitor implements VolumeScanner.Visitor {
    private final long known;
    private final long end;
    private final Findings findings;
    private boolean hasDoubt;

    /// @param known the entries up to here were found elsewhere
    /// @param end what follows was left by a crash
    Visitor(long known, long end, Findings findings) {
      this.known = known;
      this.end = end;
      this.findings = findings;
    }

    @Override
    public void record(RecordHeader header, @Nullable Envelope envelope, RecordLocation at)
        throws IOException {
      if (at.end() > known && at.end() <= end) {
        findings.entry(header.key(), IndexEntry.of(header, envelope, at));
      }
      if (envelope != null) {
        findings.name(envelope.record());
      }
    }

    @Override
    public void damagedEntry(DamagedEntry entry) throws IOException {
      RecordLocation at = entry.at();
      if (entry.isCorrected()) {
        record(entry.header(), entry.envelope(), at);
      } else if (!entry.header().key().isOfVersion()) {
        damaged(at.volume(), at.offset(), at.end());
      } else if (at.end() > known && at.end() <= end) {
        findings.entry(entry.header().key(), IndexEntry.of(entry));
      }
    }

    @Override
    public void damaged(int volume, long from, long to) {
      if (Math.max(from, known) < Math.min(to, end) && !hasDoubt) {
        hasDoubt = true;
        doubts.add(directory.path(volume) + " is damaged at offset " + from);
      }
    }
  }

  /// Empty if it is damaged.
  Optional<ObjectState> state(ObjectKey key, IndexEntry entry) throws IOException {
    return rescue
        .envelope(key, entry.record())
        .map(envelope -> envelope.record().state())
        .filter(state -> state.clocks().equals(entry.clocks()));
  }

  /// Whether the server has found this record damaged.
  boolean isQuarantined(ObjectKey key, IndexEntry entry) throws DiskFault {
    try {
      return !entry.isPresent()
          && new RecordReader(volumes).readKind(key, entry.record()) == RecordKind.QUARANTINE;
    } catch (MalformedRecord damaged) {
      return false;
    }
  }

  /// Empty if it is missing or damaged.
  Optional<BlockReader> body(ObjectKey key, IndexEntry entry) throws IOException {
    OptionalInt crc32c =
        rescue.envelope(key, entry.record()).stream().mapToInt(Envelope::bodyCrc).findAny();
    return rescue.body(key, entry.body(), Objects.requireNonNull(entry.clocks()).size(), crc32c);
  }

  @Override
  public void close() throws DiskFault {
    volumes.close();
    lock.close();
  }
}
