package org.martlet.common.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An earlier release must be able to open the tables that this one writes.
class TableFormatIT {
  /// A table ends with its format version (4 bytes) and a magic number (8 bytes).
  private static final int VERSION_FROM_END = 12;

  @Test
  void tablesAreWrittenInFormatSeven(@TempDir Path directory) throws IOException {
    KeyValueFamily family = KeyValueFamily.forPoints("f");
    try (KeyValueEngine engine = new KeyValueEngine(KeyValueConfig.DEFAULT);
        KeyValueStore store = engine.open(directory, List.of(family), LogUse.ALWAYS)) {
      store.write(store.newBatch().put(family, new byte[1], new byte[1]), WriteMode.SYNCED);
      store.flush();
    }
    try (Stream<Path> files = Files.list(directory)) {
      Path table = files.filter(file -> file.toString().endsWith(".sst")).findAny().orElseThrow();
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(table)).order(ByteOrder.LITTLE_ENDIAN);
      assertThat(bytes.getInt(bytes.limit() - VERSION_FROM_END)).isEqualTo(7);
    }
  }
}
