package org.martlet.common.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The files in a device's `ballast/`. They have no content, but hold bytes and inodes that no
/// other program can take. They are given up one by one when deletions or databases need room.
///
/// - Source: `docs/adr/0088-full-disks-free-themselves.md`.
/// - Durability: none is needed; any of the files may be missing.
/// - Errors: none; a disk that fails is noticed by its service.
/// - Threads: any, also of several processes; blocks on the device.
///
/// @param root the device's directory
public record ReserveFiles(Disk disk, Path root) {
  public static final String DIRECTORY = "ballast";
  public static final int FILES = 48;

  private static final Logger LOG = LoggerFactory.getLogger(ReserveFiles.class);
  private static final long USUAL_BYTES = 8 << 20;
  private static final long MOST_BYTES = 256 << 20;

  /// The file with the highest number is made last, and given up first.
  private Path file(int number) {
    return root.resolve(DIRECTORY).resolve(Integer.toString(number));
  }

  /// Small disks spend a fiftieth. Large ones have more, because their databases are busier.
  private static long bytes(long total) {
    return Math.clamp(total / 20_000, Math.min(USUAL_BYTES, total / 50), MOST_BYTES);
  }

  /// Makes the missing files, if the disk has much more room than they take.
  public void refill() {
    try {
      if (disk.exists(file(FILES - 1))) {
        return;
      }
      DiskSpace space = disk.space(root);
      long bytes = bytes(space.total());
      if (space.usable() > 2 * bytes + space.total() / 200
          && space.hasInodes(space.inodeReserve() + 2 * FILES)) {
        boolean goesOn = true;
        for (int number = 0; number < FILES && goesOn; number++) {
          goesOn = disk.allocate(file(number), bytes / FILES);
        }
      }
    } catch (IOException e) {
      LOG.debug("the reserve files of {} cannot be made now", root, e);
    }
  }

  /// Gives up files until so many bytes and inodes are free, or none is left.
  ///
  /// @param least how many it gives up whatever is free
  public void release(int least, long bytes, int inodes) {
    release(0, least, space -> space.writable() >= bytes && space.hasInodes(inodes));
  }

  /// Gives up files until there is enough space.
  ///
  /// @param kept how many stay in any case
  /// @return whether it has given up any
  boolean release(int kept, int least, Predicate<DiskSpace> isEnough) {
    int released = 0;
    try {
      for (int n = FILES - 1; n >= kept && disk.exists(file(kept)); n--) {
        if (disk.exists(file(n))) {
          if (released >= least && isEnough.test(disk.space(root))) {
            break;
          }
          released += disk.delete(file(n)) ? 1 : 0;
        }
      }
    } catch (IOException e) {
      LOG.debug("the reserve files of {} cannot be given up now", root, e);
    }
    if (released > 0) {
      LOG.info("{} is full, and has given up {} of its reserve files", root, released);
    }
    return released > 0;
  }
}
