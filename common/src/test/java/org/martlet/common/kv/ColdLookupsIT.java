package org.martlet.common.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.ByteSize;

/// Counts the reads of lookups in a database that is far larger than its cache.
@EnabledOnOs(OS.LINUX)
class ColdLookupsIT {
  private static final KeyValueFamily ENTRIES = KeyValueFamily.forProbes("entries");
  private static final int LOOKUPS = 5000;

  @TempDir private Path directory;
  private final SplittableRandom random = new SplittableRandom(1);
  private final KeyValueEngine engine =
      new KeyValueEngine(new KeyValueConfig(ByteSize.ofMiB(2), ByteSize.ofMiB(1), 2, 128));

  @AfterEach
  void close() {
    engine.close();
  }

  /// A million entries have 90 MB, which is 45 times the cache.
  @ParameterizedTest
  @ValueSource(ints = {100_000, 1_000_000})
  void aColdLookupTakesOneReadAndAnAbsentKeyNone(int entries) throws IOException {
    KeyValueStore store = filled(entries, 2);
    readsOfLookups(store, entries, 0);

    double present = readsOfLookups(store, entries, 0);
    double absent = readsOfLookups(store, entries, 1);

    assertThat(present).isBetween(0.5, 1.2);
    assertThat(absent).isLessThan(0.15);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100})
  void tablesStayOpenUpToTheLimit(int tables) throws IOException {
    KeyValueStore store = filled(100_000, tables);
    readsOfLookups(store, 100_000, 0);

    assertThat(readsOfLookups(store, 100_000, 0)).isLessThan(1);
  }

  @ParameterizedTest
  @CsvSource({"true, 0, 0", "false, 80, 100"})
  void aScanLeavesTheCacheToLookupsIfItsRangeIsReadOnce(boolean once, long least, long most)
      throws IOException {
    KeyValueStore store = filled(200_000, 1);
    ReadCalls.Work lookups =
        () -> {
          for (int i = 0; i < 100; i++) {
            assertThat(store.get(ENTRIES, key(4000L * i))).isNotNull();
          }
        };
    assertThat(ReadCalls.of(lookups)).isGreaterThanOrEqualTo(100);

    int scanned = 0;
    KeyRange range = once ? KeyRange.all().readOnce() : KeyRange.all();
    try (KeyValueCursor cursor = store.cursor(ENTRIES, range)) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        scanned++;
      }
    }

    assertThat(scanned).isEqualTo(200_000);
    assertThat(ReadCalls.of(lookups)).isBetween(least, most);
  }

  /// The mean of reads for random keys among the first ones.
  ///
  /// @param offset 1 for keys that are absent
  private double readsOfLookups(KeyValueStore store, int among, int offset) throws IOException {
    long reads =
        ReadCalls.of(
            () -> {
              for (int i = 0; i < LOOKUPS; i++) {
                byte[] value = store.get(ENTRIES, key(2L * random.nextInt(among) + offset));
                assertThat(value == null).isEqualTo(offset == 1);
              }
            });
    return (double) reads / LOOKUPS;
  }

  /// Written with enough memory, and in the order of the keys, so that each flush makes one table.
  private KeyValueStore filled(int entries, int tables) throws KeyValueFault {
    KeyValueConfig roomy = new KeyValueConfig(ByteSize.ofMiB(256), ByteSize.ofMiB(192), 2, 128);
    try (KeyValueEngine writer = new KeyValueEngine(roomy);
        KeyValueStore store = writer.open(directory, List.of(ENTRIES))) {
      byte[] value = new byte[64];
      for (int from = 0; from < entries; from += 1000) {
        KeyValueBatch batch = store.newBatch();
        for (int i = from; i < from + 1000; i++) {
          batch.put(ENTRIES, key(2L * i), value);
        }
        store.write(batch, WriteMode.NO_LOG);
        if ((from + 1000) % (entries / tables) == 0) {
          store.flush();
        }
      }
    }
    return engine.openReadOnly(directory, List.of(ENTRIES));
  }

  /// Like a hash, in the order of the numbers.
  private static byte[] key(long number) {
    return ByteBuffer.allocate(16)
        .putInt((int) number << 10)
        .putLong(number * 0x9E3779B97F4A7C15L)
        .array();
  }
}
