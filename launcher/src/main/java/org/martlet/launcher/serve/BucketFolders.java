package org.martlet.launcher.serve;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.s3.BucketName;

/// Empty folders in new disks. MinIO shows such a folder as a bucket, so scripts make theirs with
/// `mkdir`.
record BucketFolders(List<Path> paths) {
  static final BucketFolders NONE = new BucketFolders(List.of());

  /// Changes nothing.
  ///
  /// @throws UserMistake if a directory that is no disk of Martlet has anything else
  static BucketFolders in(List<Path> disks) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path disk : disks) {
      if (Files.exists(disk.resolve(".minio.sys"))) {
        throw new UserMistake(
            "%s is a data directory of MinIO, which Martlet cannot read. Nothing was changed. Give Martlet an empty directory, start MinIO beside it, and copy the data: docs/run/migrate.md"
                .formatted(disk));
      }
      if (Files.isDirectory(disk) && !Disks.isDevice(disk)) {
        for (Path entry : MoreFiles.listFiles(disk)) {
          if (!DeviceIdentity.isNothing(name(entry))) {
            check(entry);
            found.add(entry);
          }
        }
      }
    }
    return new BucketFolders(found);
  }

  private static void check(Path entry) throws IOException {
    if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
        || !MoreFiles.listFiles(entry).isEmpty()) {
      throw new UserMistake(
          entry
              + " is not an empty folder. Martlet keeps objects in a format of its own: name an empty directory, and upload the files. Nothing was changed");
    }
    if (!BucketName.isValid(name(entry))) {
      throw new UserMistake("the folder " + entry + " cannot become a bucket. " + BucketName.RULE);
    }
  }

  /// The names that a first start has noted, until the first key and these buckets are stored.
  static List<String> due(Home home) throws IOException {
    return Files.exists(home.firstKeyDue()) ? Files.readAllLines(home.firstKeyDue()) : List.of();
  }

  /// An interrupted first start has already removed the folders that it has noted.
  List<String> namesWithDue(Home home) throws IOException {
    return Stream.concat(due(home).stream(), names().stream()).distinct().toList();
  }

  List<String> names() {
    return paths.stream().map(BucketFolders::name).distinct().sorted().toList();
  }

  void remove() throws IOException {
    for (Path folder : paths) {
      Files.delete(folder);
    }
  }

  void restore() throws IOException {
    for (Path folder : paths) {
      Files.createDirectories(folder);
    }
  }

  private static String name(Path entry) {
    return String.valueOf(entry.getFileName());
  }
}
