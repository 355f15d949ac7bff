package org.martlet.launcher.serve;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.regex.Pattern;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.proxyserver.s3.BucketName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Names in the log the folders that somebody makes on a disk after its first start. At MinIO each
/// would be a bucket.
///
/// - Threads: one of its own, which the file system wakes.
record LateFolders(List<Path> disks) implements MachineService {
  private static final Logger LOG = LoggerFactory.getLogger(LateFolders.class);

  /// The directories of a device: `docs/internals/disk-format.md`.
  private static final Pattern OWN =
      Pattern.compile("(volumes|blobs|summaries|index|quarantine|unreferenced|listings)([.-].*)?");

  /// It must end with the server: at its exit, the JVM waits 300 ms for threads in system calls.
  @Override
  public void start(Context context) {
    Thread watching = Thread.ofPlatform().daemon().name("late-folders").start(this::follow);
    context.running().add("late folders", (AutoCloseable) watching::interrupt);
  }

  private void follow() {
    try (WatchService watch = FileSystems.getDefault().newWatchService()) {
      for (Path disk : disks) {
        disk.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
        MoreFiles.listFiles(disk).forEach(LateFolders::judge);
      }
      while (true) {
        WatchKey key = watch.take();
        for (WatchEvent<?> event : key.pollEvents()) {
          if (key.watchable() instanceof Path disk && event.context() instanceof Path name) {
            judge(disk.resolve(name));
          }
        }
        key.reset();
      }
    } catch (IOException | InterruptedException e) {
      LOG.debug("the disks are no longer watched", e);
    }
  }

  private static void judge(Path entry) {
    String name = String.valueOf(entry.getFileName());
    if (BucketName.isValid(name)
        && !OWN.matcher(name).matches()
        && !DeviceIdentity.isNothing(name)
        && Files.isDirectory(entry)) {
      LOG.warn(
          "the folder {} is no bucket: folders become buckets only at the first start. Add {} to MINIO_DEFAULT_BUCKETS, or use mc mb",
          entry,
          name);
    }
  }
}
