package org.martlet.launcher.store.world;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/// What can happen to the listing database of a stopped disk.
public enum ListingDamage {
  DELETED("", bytes -> bytes),
  TABLE(".*\\.sst", ListingDamage::flipped),
  LOG(".*\\.log", ListingDamage::flipped),
  MANIFEST("MANIFEST.*", bytes -> Arrays.copyOf(bytes, bytes.length * 3 / 4));

  private final String files;
  private final UnaryOperator<byte[]> change;

  ListingDamage(String files, UnaryOperator<byte[]> change) {
    this.files = files;
    this.change = change;
  }

  private static byte[] flipped(byte[] bytes) {
    if (bytes.length > 20) {
      bytes[20] ^= 1;
    }
    return bytes;
  }

  public void hit(Path disk) throws IOException {
    Path database = disk.resolve("listings");
    if (this == DELETED) {
      MoreFiles.deleteRecursively(database, RecursiveDeleteOption.ALLOW_INSECURE);
      return;
    }
    for (Path file : MoreFiles.listFiles(database)) {
      if (file.getFileName().toString().matches(files)) {
        Files.write(file, change.apply(Files.readAllBytes(file)));
      }
    }
  }
}
