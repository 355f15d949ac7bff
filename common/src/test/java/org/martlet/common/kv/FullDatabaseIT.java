package org.martlet.common.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// RocksDB on a disk that takes no write.
class FullDatabaseIT {
  private static final KeyValueFamily FAMILY = KeyValueFamily.forPoints("f");

  private static void put(KeyValueStore store, int key) throws KeyValueFault {
    byte[] bytes = {(byte) key};
    store.write(store.newBatch().put(FAMILY, bytes, bytes), WriteMode.SYNCED);
  }

  private static Map<Path, Long> sizes(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.collect(Collectors.toMap(file -> file, file -> file.toFile().length()));
    }
  }

  @Test
  void aScratchCopyHasTablesAndLogAndLeavesTheDatabaseAlone(@TempDir Path directory)
      throws IOException {
    try (KeyValueEngine engine = new KeyValueEngine(KeyValueConfig.DEFAULT)) {
      try (KeyValueStore store = engine.open(directory, List.of(FAMILY), LogUse.ALWAYS)) {
        put(store, 1);
        store.flush();
        put(store, 2);
      }
      Map<Path, Long> before = sizes(directory);

      try (KeyValueStore copy = engine.openScratchCopy(directory, List.of(FAMILY), LogUse.ALWAYS)) {
        put(copy, 3);
        copy.compactFully();
        assertThat(copy.multiGet(FAMILY, List.of(new byte[] {1}, new byte[] {2})))
            .doesNotContainNull();
      }

      assertThat(sizes(directory)).isEqualTo(before);
      try (KeyValueStore store = engine.open(directory, List.of(FAMILY), LogUse.ALWAYS)) {
        assertThat(store.get(FAMILY, new byte[] {2})).isNotNull();
        assertThat(store.get(FAMILY, new byte[] {3})).isNull();
      }
    }
  }

  private static KeyValueFault.Kind kindOf(String text) {
    Status status = new Status(Status.Code.IOError, Status.SubCode.None, text);
    return RocksFaults.of("flush", new RocksDBException(status)).kind();
  }

  @Test
  void aFullQuotaCountsAsNoSpace() {
    assertThat(kindOf("While appending to file: /d/000009.sst: Disk quota exceeded"))
        .isEqualTo(KeyValueFault.Kind.NO_SPACE);
    assertThat(kindOf("While appending to file: /quota exceeded/9.sst: Input/output error"))
        .isEqualTo(KeyValueFault.Kind.IO);
  }
}
