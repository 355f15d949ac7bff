package org.martlet.common.device;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// `device.json`: the identity of a device. It is the first file on a device, and is written again
/// when the format is raised.
///
/// - Shape: `docs/internals/disk-format.md`, "device.json".
///
/// @param formatVersion the format of everything below the device's directory
public record DeviceIdentity(
    UUID device,
    @JsonProperty("cluster") String clusterId,
    @JsonProperty("format") int formatVersion) {
  /// The format that this program writes. It reads all formats from 1 on.
  public static final int FORMAT_VERSION = 5;

  /// The directory on a device that may hold the home of its machine, or a copy of that.
  public static final String HOME = "martlet-home";

  /// The directory on a device with the record of its machine and its cluster.
  public static final String RECORD = "martlet-record";

  public static final String FILE = "device.json";
  private static final Logger LOG = LoggerFactory.getLogger(DeviceIdentity.class);
  private static final String NEW_FILE = "device.json.new";
  private static final int MAX_BYTES = 64 * 1024;

  /// What an empty directory may have of Martlet's: from an interrupted [#create], a home, and a
  /// record.
  private static final Set<String> NOTHING = Set.of(NEW_FILE, HOME, RECORD);

  /// What file systems, file servers and desktops put on a volume: snapshots, waste baskets, quotas
  /// and indexes. Not all hidden names: `.minio.sys` and `.git` mean that it is in use.
  private static final Pattern OF_VOLUME =
      Pattern.compile(
          """
          lost\\+found | [.~\\#]snapshots? | \\.snap | \\.zfs | \\.ckpt.* | \\.etc | \\.copy_offload
          | \\.vSphere-HA | \\.trashcan | \\.glusterfs | \\.nfs[0-9a-f]+ | \\.sujournal
          | a?quota\\.(user|group|project) | \\.quota(\\.ops)?\\.(user|group)
          | @eaDir | @tmp | @sharebin | [@\\#.]recycle | @Recently-Snapshot | \\.@__thumb | \\.streams
          | \\.DS_Store | \\._.* | \\.Apple(Double|DB|Desktop) | \\.Spotlight-V100 | \\.fseventsd
          | \\.TemporaryItems | \\.DocumentRevisions-V100 | \\.VolumeIcon\\.icns | \\.localized
          | \\.metadata_never_index | \\.Trash(es|-[0-9]+)? | \\.gitkeep | \\.keep
          | System\\ Volume\\ Information | \\$RECYCLE\\.BIN | Thumbs\\.db | desktop\\.ini
          """,
          Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

  /// Whether an entry at the top of a volume belongs to its file system or file server. Martlet
  /// leaves those alone.
  public static boolean isOfVolume(String name) {
    return OF_VOLUME.matcher(name).matches();
  }

  /// Whether a directory with an entry of this name still counts as empty.
  public static boolean isNothing(String name) {
    return NOTHING.contains(name) || isOfVolume(name);
  }

  /// Reads the identity of a device; changes nothing.
  ///
  /// @param clusterId of the cluster that wants to use it
  /// @throws DeviceRefused if it has no identity, another cluster's, or a newer format
  /// @throws IOException if the disk fails
  public static DeviceIdentity read(Disk disk, Path root, String clusterId) throws IOException {
    DeviceIdentity identity = read(disk, root);
    if (identity.formatVersion > FORMAT_VERSION) {
      throw new DeviceRefused(
          root
              + " has format "
              + identity.formatVersion
              + "; this program knows up to "
              + FORMAT_VERSION);
    }
    if (!identity.clusterId.equals(clusterId)) {
      throw new DeviceRefused(
          root + " belongs to cluster " + identity.clusterId + ", not " + clusterId);
    }
    return identity;
  }

  /// The same for any cluster and format.
  public static DeviceIdentity read(Disk disk, Path root) throws IOException {
    ByteBuffer bytes;
    try (DiskFile file = disk.openForRead(root.resolve(FILE))) {
      bytes = ByteBuffer.allocate((int) Math.min(file.size(), MAX_BYTES));
      file.read(bytes, 0);
    } catch (NoSuchFileException e) {
      throw new DeviceRefused(
          root
              + " is not a device: it has no "
              + FILE
              + "; mount its disk, or make it a new device with martlet disk add or martlet init-device");
    }
    if (!bytes.flip().hasRemaining()) {
      throw new DeviceRefused(
          root.resolve(FILE)
              + " is empty: restore it from a copy, or set the disk up as a new device");
    }
    try {
      // Parsed from bytes, because an editor may have added a byte-order mark.
      return Json.read(Arrays.copyOf(bytes.array(), bytes.limit()), DeviceIdentity.class);
    } catch (JacksonException e) {
      throw new DeviceRefused(root.resolve(FILE) + " cannot be read: " + e.getOriginalMessage());
    }
  }

  /// Whether a directory has an identity of any cluster.
  public static boolean isPresent(Disk disk, Path root) throws IOException {
    return disk.exists(root.resolve(FILE));
  }

  /// Whether a directory is a device that a server has opened.
  public static boolean isUsed(Disk disk, Path root) throws IOException {
    return isPresent(disk, root)
        && disk.list(root).stream().anyMatch(name -> !name.equals(FILE) && !isNothing(name));
  }

  /// Makes a new device in an empty directory.
  ///
  /// - Durability: on stable storage on return; after an earlier crash, the directory still counts
  ///   as empty.
  ///
  /// @param device a UUID that was never used before
  /// @throws DeviceRefused if the directory is not empty
  /// @throws IOException if the disk fails
  public static DeviceIdentity create(Disk disk, Path root, String clusterId, UUID device)
      throws IOException {
    checkEmpty(disk, root);
    DeviceIdentity identity = new DeviceIdentity(device, clusterId, FORMAT_VERSION);
    identity.write(disk, root, NEW_FILE);
    return identity;
  }

  /// @throws DeviceRefused if the directory has files that keep it from becoming a device
  public static void checkEmpty(Disk disk, Path root) throws IOException {
    List<String> found = new ArrayList<>(disk.list(root));
    found.removeIf(DeviceIdentity::isNothing);
    if (!found.isEmpty()) {
      throw new DeviceRefused(
          root + " is not empty, it holds " + found.getFirst() + ": nothing was changed");
    }
  }

  /// Raises the device to the newest format, unless it has that. Earlier releases refuse it from
  /// then on. No other file changes, because each format only adds to the one before it.
  ///
  /// - Durability: on stable storage on return; after an earlier crash, the old or the new format
  ///   is there.
  /// - Threads: the object server and the container server may do this at the same time, since each
  ///   writes a temporary file of its own.
  ///
  /// @param locked the caller's database, from which its lock keeps all other processes
  /// @throws DiskFull if there is no room for the file; the old format then stays
  @CanIgnoreReturnValue
  public DeviceIdentity raise(Disk disk, Path root, Database locked) throws IOException {
    if (formatVersion >= FORMAT_VERSION) {
      return this;
    }
    DeviceIdentity raised = new DeviceIdentity(device, clusterId, FORMAT_VERSION);
    raised.write(disk, root, NEW_FILE + "-" + locked.directoryName());
    LOG.info("{} had disk format {}, and now has {}", root, formatVersion, FORMAT_VERSION);
    return raised;
  }

  private void write(Disk disk, Path root, String temporary) throws IOException {
    Path fresh = root.resolve(temporary);
    disk.delete(fresh);
    try (DiskFile file = disk.create(fresh)) {
      file.write(ByteBuffer.wrap((Json.indented(this) + "\n").getBytes(StandardCharsets.UTF_8)), 0);
      file.force(true);
    } catch (FileAlreadyExistsException e) {
      throw new DeviceRefused(root + " is being set up by another process");
    }
    disk.rename(fresh, root.resolve(FILE));
    disk.syncDirectory(root);
  }
}
