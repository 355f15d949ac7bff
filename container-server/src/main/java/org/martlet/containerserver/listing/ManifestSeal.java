package org.martlet.containerserver.listing;

import com.google.common.base.Strings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;

/// The checksum of a closed database's manifest. RocksDB takes a manifest without its end for an
/// older one, and would silently lack the rows of the last tables.
record ManifestSeal(long number, long length, long crc) {
  static final ManifestSeal NONE = new ManifestSeal(0, 0, 0);
  private static final String PREFIX = "MANIFEST-";
  private static final int PIECE = 64 << 10;

  static ManifestSeal of(Disk disk, Path database) throws IOException {
    OptionalLong newest =
        (disk.exists(database) ? disk.list(database) : List.<String>of())
            .stream()
                .filter(name -> name.matches(PREFIX + "[0-9]{6,18}"))
                .mapToLong(name -> Long.parseLong(name.substring(PREFIX.length())))
                .max();
    return newest.isEmpty() ? NONE : of(disk, database, newest.getAsLong(), Long.MAX_VALUE);
  }

  private static ManifestSeal of(Disk disk, Path database, long number, long most)
      throws IOException {
    try (DiskFile file =
        disk.openForRead(database.resolve(PREFIX + Strings.padStart("" + number, 6, '0')))) {
      long length = Math.min(most, file.size());
      ByteBuffer piece = ByteBuffer.allocate(PIECE);
      CRC32C crc = new CRC32C();
      for (long at = 0; at < length; at += PIECE) {
        file.read(piece.clear().limit((int) Math.min(PIECE, length - at)), at);
        crc.update(piece.flip());
      }
      return new ManifestSeal(number, length, crc.getValue());
    }
  }

  /// A manifest may grow, or give way to another.
  boolean isBrokenIn(Disk disk, Path database) throws IOException {
    try {
      return !equals(NONE) && !equals(of(disk, database, number, length));
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
