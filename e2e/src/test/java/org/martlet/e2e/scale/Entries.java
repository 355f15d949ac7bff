package org.martlet.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.e2e.MartletProcess;
import org.martlet.objectserver.index.ObjectIndex;

/// The bytes of all keys and values in the databases of a server. The files of such small databases
/// do not show a leak: they grow until RocksDB first compacts them.
record Entries(long indexes, long listings) {
  /// Holds the server meanwhile, so that it removes no table.
  static Entries of(MartletProcess server, List<Path> disks) throws IOException {
    try (KeyValueEngine engine = new KeyValueEngine(KeyValueConfig.DEFAULT)) {
      signal("-STOP", server);
      long indexes = 0;
      long listings = 0;
      for (Path disk : disks) {
        indexes += bytes(engine, disk.resolve("index"), ObjectIndex.families());
        listings += bytes(engine, disk.resolve("listings"), ListingKeys.FAMILIES);
      }
      return new Entries(indexes, listings);
    } finally {
      signal("-CONT", server);
    }
  }

  private static void signal(String name, MartletProcess server) {
    List<String> kill = List.of("kill", name, Long.toString(server.pid()));
    assertThat(MartletProcess.run(kill, null).exitCode()).isZero();
  }

  private static long bytes(KeyValueEngine engine, Path directory, List<KeyValueFamily> families)
      throws IOException {
    long sum = 0;
    try (KeyValueStore store = engine.openReadOnly(directory, families)) {
      for (KeyValueFamily family : families) {
        try (KeyValueCursor cursor = store.cursor(family, KeyRange.all())) {
          for (boolean on = cursor.first(); on; on = cursor.next()) {
            sum += cursor.key().length + cursor.value().length;
          }
        }
      }
    }
    return sum;
  }
}
