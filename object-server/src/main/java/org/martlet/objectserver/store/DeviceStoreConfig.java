package org.martlet.objectserver.store;

import com.google.common.collect.Comparators;
import java.nio.file.Path;
import java.time.Duration;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.SpaceMarks;
import org.martlet.common.fragment.FragmentFrame;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.RequestDeadline;

/// The configuration of one device.
///
/// @param root the device's directory; it must exist
/// @param inlineLimit bodies up to this size are written into the volume, larger ones to files
/// @param volumeLimit when a volume has reached this size, a new one begins
/// @param space below the reserve, mutations with bodies are refused; below the hard reserve, all
///     are
/// @param queue how much may wait for the committer
/// @param background the device's background work
/// @param leafBits the least number of leading hash bits that select a digest leaf, 0 to 24: at
///     least the largest part power
public record DeviceStoreConfig(
    Path root,
    ByteSize inlineLimit,
    ByteSize volumeLimit,
    SpaceMarks space,
    QueueLimits queue,
    Background background,
    int leafBits,
    DiskKind kind) {

  private static final ByteSize INLINE_LIMIT = ByteSize.ofKiB(256);

  private static final int MAX_LEAF_BITS = 24;
  private static final long MAX_INLINE = ByteSize.ofMiB(4).bytes();
  private static final long MAX_VOLUME = ByteSize.ofGiB(3).bytes();

  public DeviceStoreConfig {
    if (inlineLimit.bytes() > MAX_INLINE) {
      throw new IllegalArgumentException("inline limit is above 4 MiB: " + inlineLimit);
    }
    if (volumeLimit.bytes() > MAX_VOLUME || volumeLimit.bytes() < 1024) {
      throw new IllegalArgumentException("volume limit is not in 1 KiB..3 GiB: " + volumeLimit);
    }
    if (leafBits < 0 || leafBits > MAX_LEAF_BITS) {
      throw new IllegalArgumentException("leaf bits are not in 0..24: " + leafBits);
    }
  }

  /// For an SSD.
  public DeviceStoreConfig(
      Path root,
      ByteSize inlineLimit,
      ByteSize volumeLimit,
      SpaceMarks space,
      QueueLimits queue,
      Background background,
      int leafBits) {
    this(root, inlineLimit, volumeLimit, space, queue, background, leafBits, DiskKind.SSD);
  }

  public DeviceStoreConfig on(DiskKind other) {
    return new DeviceStoreConfig(
        root, inlineLimit, volumeLimit, space, queue, background, leafBits, other);
  }

  /// See [DeviceStore#longInlineLimit]. A limit that an operator has changed holds for all bodies.
  public int longInlineLimit() {
    if (!inlineLimit.equals(INLINE_LIMIT)) {
      return (int) inlineLimit.bytes();
    }
    return kind == DiskKind.HDD ? (int) MAX_INLINE : FragmentFrame.MAX_FRAGMENT;
  }

  /// The same, with leaves that are at most as large as a partition of a ring with this part power,
  /// if such small leaves are possible. If a device is opened with more leaf bits than before, it
  /// computes its digests again, in one scan of its index. While it is open, it does so when
  /// somebody asks for digests of smaller partitions; from format 5 on, it always waits for that.
  public DeviceStoreConfig forPartPower(int partPower) {
    int bits = Math.clamp(partPower, leafBits, MAX_LEAF_BITS);
    return new DeviceStoreConfig(
        root, inlineLimit, volumeLimit, space, queue, background, bits, kind);
  }

  /// The defaults, for a device in this directory.
  public static DeviceStoreConfig of(Path root) {
    return new DeviceStoreConfig(
        root,
        INLINE_LIMIT,
        ByteSize.ofGiB(1),
        SpaceMarks.DEFAULT,
        QueueLimits.DEFAULT,
        Background.DEFAULT,
        12);
  }

  /// The same, where a mutation waits for its commit for so long at most.
  public DeviceStoreConfig waiting(Duration longest) {
    return new DeviceStoreConfig(
        root, inlineLimit, volumeLimit, space, queue.waiting(longest), background, leafBits, kind);
  }

  /// Limits for the queue of one committer.
  ///
  /// @param mutations how many may wait
  /// @param bytes how many bytes of inline bodies may wait
  /// @param queueWait how long one may wait before it is refused as busy
  /// @param syncLimit if a write or sync takes longer, the device counts as hung
  /// @param mirrorEntries how many stored changes may wait for one mirror
  public record QueueLimits(
      int mutations, ByteSize bytes, Duration queueWait, Duration syncLimit, int mirrorEntries) {
    public static final QueueLimits DEFAULT =
        new QueueLimits(
            4096,
            ByteSize.ofMiB(96),
            RequestDeadline.USUAL.inQueue(),
            RequestDeadline.USUAL.ofDevice());

    public QueueLimits(int mutations, ByteSize bytes, Duration queueWait, Duration syncLimit) {
      this(mutations, bytes, queueWait, syncLimit, 1_000_000);
    }

    public QueueLimits withMirrorEntries(int most) {
      return new QueueLimits(mutations, bytes, queueWait, syncLimit, most);
    }

    /// A device does not count as hung while requests may still wait for it.
    private QueueLimits waiting(Duration longest) {
      Duration hung = Comparators.max(syncLimit, RequestDeadline.afterQueue(longest).ofDevice());
      return new QueueLimits(mutations, bytes, longest, hung, mirrorEntries);
    }
  }

  /// The background work of a device.
  ///
  /// @param flush when to make the index durable
  /// @param compaction how to free the space of garbage
  /// @param audit how to look for damaged data
  /// @param quarantine how long to keep damaged data
  public record Background(
      FlushLimits flush, Compaction compaction, Audit audit, Quarantine quarantine) {
    public static final Background DEFAULT =
        new Background(FlushLimits.DEFAULT, Compaction.DEFAULT, Audit.DEFAULT, Quarantine.DEFAULT);
  }

  /// How far the durable index may be behind the log.
  ///
  /// @param bytes of log since the last flush
  /// @param interval since the last flush, if anything has changed
  public record FlushLimits(ByteSize bytes, Duration interval) {
    public static final FlushLimits DEFAULT =
        new FlushLimits(ByteSize.ofGiB(1), Duration.ofSeconds(60));
  }

  /// How to free the space of overwritten and deleted data.
  ///
  /// @param garbageShare volumes with at least this share of garbage are rewritten; above 0, at
  ///     most 1
  /// @param bytesPerSecond how fast to read and write volumes for it at most; 0 for no limit
  /// @param interval between two looks at the volumes
  public record Compaction(double garbageShare, ByteSize bytesPerSecond, Duration interval) {
    public static final Compaction DEFAULT =
        new Compaction(0.5, new ByteSize(0), Duration.ofSeconds(30));

    public Compaction {
      if (!(garbageShare > 0 && garbageShare <= 1)) {
        throw new IllegalArgumentException("garbage share is not in 0..1: " + garbageShare);
      }
    }
  }

  /// How to verify all stored data again and again.
  ///
  /// @param bytesPerSecond how fast to read it at most; 0 for no limit
  /// @param interval between the end of one pass and the start of the next
  public record Audit(ByteSize bytesPerSecond, Duration interval) {
    public static final Audit DEFAULT = new Audit(new ByteSize(0), Duration.ofDays(7));
  }

  /// How much damaged data to keep for operators who want to look at it.
  ///
  /// @param age data is removed at this age
  /// @param size of all of it; beyond that the oldest is removed, but nothing in its first three
  ///     days
  /// @param interval between two looks at it
  public record Quarantine(Duration age, ByteSize size, Duration interval) {
    public static final Quarantine DEFAULT =
        new Quarantine(Duration.ofDays(30), ByteSize.ofGiB(16), Duration.ofMinutes(1));
  }
}
