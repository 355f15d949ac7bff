package org.martlet.common.kv;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A temporary directory in which RocksDB can open a database whose own disk takes no write.
///
/// RocksDB never changes a table, so the directory has only links to these. To remove a link leaves
/// the table alone. Manifests and write-ahead logs are copied.
record ScratchCopy(Path directory) implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScratchCopy.class);
  private static final String COPIED = "CURRENT|IDENTITY|MANIFEST-[0-9]+|[0-9]+\\.log";

  /// @param parent a directory for temporary files
  static ScratchCopy of(Path database, Path parent) throws IOException {
    ScratchCopy copy = new ScratchCopy(Files.createTempDirectory(parent, "martlet-database-"));
    try (DirectoryStream<Path> files = Files.newDirectoryStream(database)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (name.endsWith(".sst")) {
          Files.createSymbolicLink(copy.directory.resolve(name), file.toAbsolutePath());
        } else if (name.matches(COPIED)) {
          Files.copy(file, copy.directory.resolve(name));
        }
      }
      return copy;
    } catch (IOException | RuntimeException e) {
      copy.close();
      throw e;
    }
  }

  @Override
  public void close() {
    try {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      LOG.warn("{} cannot be removed", directory, e);
    }
  }
}
