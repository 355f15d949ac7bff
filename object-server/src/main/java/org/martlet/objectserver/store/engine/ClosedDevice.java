package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceLocked;
import org.martlet.common.device.LastPass;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskLock;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.RecoveryReport;
import org.martlet.objectserver.store.StoreEnvironment;
import org.martlet.objectserver.volume.BlobFiles;
import org.martlet.objectserver.volume.VolumeDirectory;
import org.slf4j.LoggerFactory;

/// What is done to a device before a server opens it.
public final class ClosedDevice {
  static final String LOCK = "object.lock";

  private ClosedDevice() {}

  static DiskLock lock(DeviceStoreConfig config, StoreEnvironment environment) throws IOException {
    Path file = config.root().resolve(LOCK);
    return environment
        .disk()
        .tryLock(file)
        .orElseThrow(() -> new DeviceLocked(config.root(), file));
  }

  /// Keeps servers from a device, and writes nothing.
  ///
  /// @return empty if a server has it open
  public static Optional<DiskLock> lockForReading(Disk disk, Path root) throws IOException {
    Path file = root.resolve(LOCK);
    return disk.exists(file) ? disk.tryLockForReading(file) : Optional.of(() -> {});
  }

  /// The volumes in which a start has skipped damage that no check has explained.
  public static List<Integer> volumesWithGaps(
      Disk disk, Path root, VolumeDirectory volumes, BlobFiles blobs) throws IOException {
    LogGaps gaps = new LogGaps(disk, root.resolve(DeviceOpening.QUARANTINE), volumes, Instant.MAX);
    gaps.load(blobs.quarantinedNames(), _ -> false);
    return gaps.volumes();
  }

  /// Rebuilds the index of a device from its volumes; the old index goes to quarantine.
  ///
  /// After a crash in the middle, the next start rebuilds it.
  ///
  /// @return what the volumes held
  /// @throws DeviceRefused if this is not a device of the cluster, or a server has it open
  /// @throws IOException if the disk or the new index fails
  public static RecoveryReport rebuildIndex(DeviceStoreConfig config, StoreEnvironment environment)
      throws IOException {
    DeviceIdentity.read(environment.disk(), config.root(), environment.clusterId());
    Optional<RecoveryReport> rebuilt =
        openAsUsual(config, environment).filter(RecoveryReport::indexRebuilt);
    if (rebuilt.isPresent()) {
      return rebuilt.get();
    }
    DiskLock lock = lock(config, environment);
    try {
      new DamagedIndexMark(environment.disk(), config.root()).setOnRequest();
    } finally {
      lock.close();
    }
    try (LogDeviceStore store = LogDeviceStore.open(config, environment)) {
      return store.recovery();
    }
  }

  /// Only the old index knows what a missing volume had. An opening writes that into the log.
  ///
  /// @throws DiskFault if the log cannot be read, which is no reason to give up the old index
  private static Optional<RecoveryReport> openAsUsual(
      DeviceStoreConfig config, StoreEnvironment environment) throws DiskFault {
    try (LogDeviceStore store = LogDeviceStore.open(config, environment)) {
      return Optional.of(store.recovery());
    } catch (DiskFault e) {
      throw e;
    } catch (IOException e) {
      LoggerFactory.getLogger(ClosedDevice.class).debug("the old index cannot be used", e);
      return Optional.empty();
    }
  }

  /// Whether a device may be opened with its data. A device that was away for too long may be
  /// opened only if it is empty.
  ///
  /// @throws DeviceRefused if it may not be opened
  /// @throws IOException if the disk fails
  public static void checkRejoin(RejoinRule rule, Path root, StoreEnvironment environment)
      throws IOException {
    Path volumes = root.resolve(DeviceOpening.VOLUMES);
    Disk disk = environment.disk();
    if (disk.exists(volumes) && !disk.list(volumes).isEmpty()) {
      rule.check(new LastPass(disk, root, LogDeviceStore.SERVICE), root, environment.clock());
    }
  }
}
