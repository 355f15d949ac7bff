package org.martlet.e2e.remedies;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.device.Database;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.disk.ReserveFiles;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;

/// A mount point, and the small file system that belongs there.
final class Disk implements AutoCloseable {
  private static final long SIZE = 256L << 20;

  private final Path directory;
  private final Path images;
  private Ext4Image image;

  Disk(Path directory, Path images) throws IOException {
    this.directory = directory;
    this.images = images;
    mountEmpty();
  }

  Path directory() {
    return directory;
  }

  String name() {
    return directory.getFileName().toString();
  }

  Ext4Image image() {
    return image;
  }

  /// Puts a new disk in this place.
  void mountEmpty() throws IOException {
    close();
    Path file = Files.createTempFile(images, name(), ".img");
    image = Ext4Image.create(file, directory, SIZE, "defaults");
  }

  /// Takes all space but so many bytes with a file that is not Martlet's. The reserve files go,
  /// too: the server would give them up, and so change the free space.
  Path fill(long free) throws IOException {
    Path filler = directory.resolve("filler");
    Database.removeTree(new RealDisk(), directory.resolve(ReserveFiles.DIRECTORY));
    long bytes = Files.getFileStore(directory).getUsableSpace() - free;
    MartletProcess.run(List.of("fallocate", "-l", Long.toString(bytes), filler.toString()), null);
    return filler;
  }

  /// The files of large bodies.
  List<Path> blobs() throws IOException {
    try (Stream<Path> all = Files.walk(directory.resolve("blobs"))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /// The size of the log, into which repair also writes large bodies.
  long bytesOfVolumes() throws IOException {
    try (Stream<Path> all = Files.list(directory.resolve("volumes"))) {
      return all.mapToLong(volume -> volume.toFile().length()).sum();
    }
  }

  @Override
  public void close() {
    if (image != null) {
      image.close();
    }
  }
}
