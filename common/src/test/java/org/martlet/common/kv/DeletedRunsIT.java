package org.martlet.common.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.Waiting;
import org.rocksdb.RocksDB;

/// What a scan steps over after many neighbours were deleted.
class DeletedRunsIT {
  private static final KeyValueFamily ROWS = KeyValueFamily.forScansAndProbes("rows");
  private static final int KEPT = 1_000;

  private final KeyValueEngine engine =
      new KeyValueEngine(new KeyValueConfig(ByteSize.ofMiB(256), ByteSize.ofMiB(192), 2, 64));
  @TempDir private Path directory;
  private KeyValueStore store;

  /// Any database gives RocksDB's counters for this thread.
  private RocksDB counters;

  @BeforeEach
  void open() throws Exception {
    store = engine.open(directory.resolve("db"), List.of(ROWS));
    counters = RocksDB.open(directory.resolve("counters").toString());
  }

  @AfterEach
  void close() {
    counters.close();
    engine.close();
  }

  private void write(int from, int to, IntPredicate isPut) throws KeyValueFault {
    KeyValueBatch batch = store.newBatch();
    for (int n = from; n < to; n++) {
      if (isPut.test(n)) {
        batch.put(ROWS, Ints.toByteArray(n), new byte[1]);
      } else {
        batch.delete(ROWS, Ints.toByteArray(n));
      }
    }
    store.write(batch, WriteMode.NO_LOG);
    store.flush();
  }

  /// @return how many deleted keys a scan of all keys has stepped over
  private long scan(boolean isForward) throws KeyValueFault {
    long before = counters.getPerfContext().getInternalDeleteSkippedCount();
    int found = 0;
    try (KeyValueSnapshot snapshot = store.snapshot();
        KeyValueCursor cursor = snapshot.cursor(ROWS, KeyRange.all())) {
      boolean more = isForward ? cursor.first() : cursor.last();
      while (more) {
        assertThat(cursor.key()).hasSize(Integer.BYTES);
        found++;
        more = isForward ? cursor.next() : cursor.previous();
      }
    }
    assertThat(found).isEqualTo(2 * KEPT);
    return counters.getPerfContext().getInternalDeleteSkippedCount() - before;
  }

  @ParameterizedTest
  @CsvSource({"60000, true", "600000, true", "60000, false"})
  void onlyTheFirstScansStepOverALongRun(int deleted, boolean isForward) throws Exception {
    write(0, deleted + 2 * KEPT, n -> true);
    store.compact(ROWS, KeyRange.all());
    write(KEPT, KEPT + deleted, n -> false);
    assertThat(scan(isForward)).isEqualTo(deleted);
    Waiting.await("a scan without deleted keys", () -> scan(isForward) == 0);
  }
}
