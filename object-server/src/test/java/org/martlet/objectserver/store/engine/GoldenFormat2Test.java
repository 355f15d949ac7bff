package org.martlet.objectserver.store.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// The files of a device of format 2, with all that format 1 does not know, as they were first
/// written, kept beside this test.
class GoldenFormat2Test {
  private static final String FOLDER = "/golden/format-2/";
  private static final List<String> FILES =
      List.of(
          "blobs/04/0000010000000004",
          "blobs/26/0000010000000026",
          "device.json",
          "volumes/00000003.vol",
          "volumes/00000004.vol");
  private static final int HEADER = 64;

  /// Everything new twice: moved by compaction, and as it was written.
  private static void write(LogDeviceStore store) throws StoreFault {
    writeNew(store, 1);
    for (long ticks : List.of(100, 200)) {
      for (int filler : List.of(10, 11, 12, 13)) {
        stored(store, Samples.put(filler, ticks, Samples.body(filler, ticks == 100 ? 2900 : 10)));
      }
    }
    store.compact();
    writeNew(store, 21);
    store.checkpoint();
  }

  private static void writeNew(LogDeviceStore store, int n) throws StoreFault {
    byte[] small = Samples.body(5, 100);
    stored(store, Samples.put(n, 100, small));
    stored(store, Samples.putVersion(n, 200, small));
    stored(store, Samples.tags(Samples.key(n), Samples.at(100), 210));
    byte[] large = Samples.body(8, 3100);
    NewBody blob = Samples.blobIn(store.newBlob(), large);
    stored(
        store,
        new Mutation.Put(
            Samples.version(n, 300, large), blob, Precondition.NONE, DueTargets.of(1)));
    stored(store, Samples.putFragment(n + 1, 100, 3, small));
    stored(store, Samples.putHead(n + 1, 100));
    stored(store, Samples.marker(n, 400));
    stored(store, Samples.removal(n, 200, 500));
    stored(store, Samples.choice(n, 300, 600));
    stored(store, claim(n, 700));
    stored(store, Samples.putWatched(n + 2, 100, small));
    stored(store, Samples.withEvent(n + 2, 200, Samples.put(n + 2, 200, small)));
  }

  private static void stored(DeviceStore store, Mutation mutation) {
    assertThat(store.submit(mutation).join()).isInstanceOf(MutationOutcome.Stored.class);
  }

  private static Mutation claim(int n, long ticks) {
    return Mutation.Delete.of(
        Samples.key(n).with(Facet.CLAIM, Timestamp.ZERO),
        Samples.path(n),
        Samples.at(ticks),
        Precondition.NONE,
        DueTargets.NONE);
  }

  private static byte[] golden(String file) throws IOException {
    try (InputStream in = GoldenFormat2Test.class.getResourceAsStream(FOLDER + file)) {
      assertThat(in).as(file).isNotNull();
      return in.readAllBytes();
    }
  }

  @Test
  void writesTheSameBytesAsEver() throws IOException {
    Machine machine = Machine.fresh();
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      write(store);
      GoldenDevice.assertWrittenAsEver(machine, "versions");
    }
  }

  @Test
  void readsWhatWasOnceWritten() throws IOException {
    Machine written = Machine.fresh();
    Map<String, Object> expected;
    try (LogDeviceStore store = written.open(Machine.smallConfig())) {
      write(store);
      expected = summary(store);
    }
    Machine machine = Machine.fresh();
    for (String file : FILES) {
      GoldenDevice.install(machine, file, golden(file));
    }
    for (boolean rebuilt : List.of(true, false)) {
      try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
        assertThat(store.recovery().indexRebuilt()).isEqualTo(rebuilt);
        assertThat(store.recovery().damagedBytes()).isZero();
        assertThat(summary(store)).isEqualTo(expected);
        Checks.isConsistent(store);
      }
    }
  }

  private static Map<String, Object> summary(DeviceStore store) throws StoreFault {
    Map<String, Object> summary = new TreeMap<>();
    for (IndexedObject object : Everything.of(store)) {
      summary.put(object.key().toString(), store.read(object.key()).orElseThrow().record());
      summary.put("current " + object.key().hash(), store.current(object.key().own()));
    }
    summary.put("due", Checks.dueMasks(store));
    summary.put("queue", store.queue(0, 100).stream().map(IndexedObject::key).toList());
    return summary;
  }

  /// What `docs/internals/disk-format.md` says beyond format 1, by its offsets alone.
  @Test
  void recordsAreAsTheTablesSay() throws IOException {
    TreeSet<String> found = new TreeSet<>();
    for (String file : FILES) {
      if (file.endsWith(".vol")) {
        byte[] volume = golden(file);
        ByteBuffer bytes = ByteBuffer.wrap(volume).order(ByteOrder.LITTLE_ENDIAN);
        assertThat(bytes.getInt(8)).as("version").isEqualTo(2);
        for (int at = 1024; at < volume.length; ) {
          at += record(bytes, at, found);
        }
      }
    }
    assertThat(found)
        .contains(
            "facet 0 envelope 1",
            "facet 0 envelope 2 registers 1",
            "facet 0 envelope 2 in fragments",
            "facet 1 envelope 1",
            "facet 2 envelope 1",
            "facet 3 envelope 1",
            "facet 3 envelope 2 marker",
            "facet 3 variant 3 envelope 1",
            "facet 4 envelope 1",
            "facet 5 envelope 1");
  }

  private static int record(ByteBuffer volume, int at, TreeSet<String> found) {
    int facet = volume.get(at + 7);
    int header = facet == 0 ? HEADER : HEADER + 16;
    CRC32C crc = new CRC32C();
    crc.update(volume.slice(32, 8));
    crc.update(ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putLong(at).flip());
    crc.update(volume.slice(at, 60));
    crc.update(volume.slice(at + HEADER, header - HEADER));
    assertThat(volume.getInt(at + 60)).as("header at " + at).isEqualTo((int) crc.getValue());
    int envelope = volume.getInt(at + 12);
    int body = volume.getInt(at + 40);
    if (envelope > 0) {
      ByteBuffer bytes = volume.slice(at + header, envelope).order(ByteOrder.LITTLE_ENDIAN);
      if (facet >= 3 && bytes.get(0) == 1 && (bytes.get(1) & 1) == 0) {
        assertThat(volume.getLong(at + HEADER)).as("moment").isEqualTo(bytes.getLong(2));
      }
      int variant = Byte.toUnsignedInt(volume.get(at + 6));
      found.add("facet " + facet + (variant == 255 ? "" : " variant " + variant) + envelope(bytes));
    }
    int blocks = Math.ceilDiv(body, 64 << 10);
    return Math.ceilDiv(header + envelope + body + 4 * blocks + 4, 8) * 8;
  }

  private static String envelope(ByteBuffer from) {
    String said = " envelope " + from.get(0);
    said += (from.get(1) & 2) != 0 ? " marker" : "";
    int place = from.get(86);
    said += place == 4 ? " in fragments" : "";
    from.position(87 + new int[] {0, 0, 20, 8, 0}[place]);
    skip(from);
    skip(from);
    for (int map = 0; map < 2; map++) {
      for (int left = from.getShort(); left > 0; left--) {
        from.position(from.position() + 2 + from.getShort(from.position()));
        skip(from);
      }
    }
    return from.hasRemaining() ? said + " registers" + registers(from) : said;
  }

  private static void skip(ByteBuffer from) {
    from.position(from.position() + 4 + from.getInt(from.position()));
  }

  private static String registers(ByteBuffer from) {
    List<String> kinds = new ArrayList<>();
    for (int left = from.get(); left > 0; left--) {
      kinds.add(" " + from.get());
      from.position(from.position() + 16);
      byte[] value = new byte[from.getInt()];
      from.get(value);
      assertThat(new String(value, UTF_8)).isEqualTo("t=210");
    }
    assertThat(from.hasRemaining()).isFalse();
    return String.join("", kinds);
  }
}
