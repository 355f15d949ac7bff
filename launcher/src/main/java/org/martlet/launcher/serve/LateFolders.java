package org.martlet.launcher.serve;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.proxyserver.s3.BucketName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Names in the log the folders that somebody makes on a disk after its first start. At MinIO each
/// would be a bucket.
///
/// - Threads: a chore.
record LateFolders(List<Path> disks) implements MachineService {
  private static final Logger LOG = LoggerFactory.getLogger(LateFolders.class);

  /// The directories of a device: `docs/internals/disk-format.md`.
  private static final Pattern OWN =
      Pattern.compile(
          "(volumes|blobs|summaries|ballast|index|quarantine|unreferenced|listings)([.-].*)?");

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  @Override
  public void start(Context context) {
    for (Path disk : disks) {
      Set<Path> judged = new HashSet<>();
      context.runtime().every("late-folders", INTERVAL, () -> look(disk, judged));
    }
  }

  private static void look(Path disk, Set<Path> judged) {
    try {
      List<Path> entries = MoreFiles.listFiles(disk);
      judged.retainAll(Set.copyOf(entries));
      entries.stream().filter(judged::add).forEach(LateFolders::judge);
    } catch (IOException e) {
      LOG.debug("cannot look for folders in {} now", disk, e);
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
