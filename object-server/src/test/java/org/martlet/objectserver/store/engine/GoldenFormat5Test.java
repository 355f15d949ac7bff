package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk.Fault;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.StoreFault;

/// A device of format 5 with its summaries, its note of uploads and the index's keys for a start,
/// as they were first written.
class GoldenFormat5Test {
  private static final Path FOLDER = Path.of("src/test/resources/golden/format-5");
  private static final List<String> FILES =
      List.of(
          "blobs/02/0000010000000002",
          "device.json",
          "object.uploads",
          "summaries/00000001.sum",
          "summaries/00000002.sum",
          "volumes/00000001.vol",
          "volumes/00000002.vol");
  private static final byte[] BODY = Samples.body(1, 2900);
  private static final byte[] LARGE = Samples.body(2, 3100);

  private static Reference write(LogDeviceStore store) throws StoreFault {
    Reference written = new Reference();
    Consumer<Mutation> submit =
        change -> assertThat(store.submit(change).join()).isInstanceOf(written.apply(change));
    submit.accept(Samples.put(1, 100, BODY));
    submit.accept(Samples.putFragment(store, 2, Samples.coded(2, 100, LARGE), 2, LARGE));
    submit.accept(Samples.post(1, 200, true));
    submit.accept(Samples.putVersion(3, 100, BODY));
    submit.accept(Samples.put(4, 100, BODY));
    Samples.putBlob(store, 5, 100, LARGE);
    submit.accept(Samples.delete(5, 200));
    long tombstone = store.lookup(Samples.key(5)).orElseThrow().sequence();
    submit.accept(new Mutation.Forget(Samples.key(5), Mutation.Forget.Reason.PURGED, tombstone));
    return written;
  }

  private static String startKeys(Machine machine) {
    return GoldenDevice.indexText(machine)
        .lines()
        .filter(line -> line.startsWith("meta 68") || line.startsWith("meta 72"))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  @Test
  void writesTheSameBytesAsEver() throws IOException {
    Machine machine = Machine.fresh();
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      write(store);
    }

    for (String file : FILES) {
      assertThat(FOLDER.resolve(file))
          .hasBinaryContent(machine.disk.contents().get(Machine.ROOT.resolve(file)));
    }
    assertThat(FOLDER.resolve("start-keys.txt")).hasContent(startKeys(machine));
  }

  @Test
  void readsWhatWasOnceWritten() throws IOException {
    Reference expected;
    try (LogDeviceStore store = Machine.fresh().open(Machine.smallConfig())) {
      expected = write(store);
    }
    Machine machine = Machine.fresh();
    for (String file : FILES) {
      GoldenDevice.install(machine, file, Files.readAllBytes(FOLDER.resolve(file)));
    }
    for (boolean rebuilt : List.of(true, false)) {
      machine
          .faults
          .inject(DiskOperation.READ, path -> path.endsWith("00000001.vol"), Fault.IO_ERROR)
          .atCall(rebuilt ? 2 : 1);
      try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
        machine.faults.heal();
        assertThat(store.recovery().indexRebuilt()).isEqualTo(rebuilt);
        Checks.holdsExactly(store, expected);
      }
    }
  }

  private static ByteBuffer golden(String file) throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(FOLDER.resolve(file))).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static int crc(ByteBuffer... parts) {
    CRC32C crc = new CRC32C();
    List.of(parts).forEach(crc::update);
    return (int) crc.getValue();
  }

  @Test
  void theManualsOffsetsDecodeIt() throws IOException {
    ByteBuffer volume = golden("volumes/00000001.vol");
    ByteBuffer block = golden("summaries/00000001.sum");
    assertThat(block.getInt(0))
        .isEqualTo(
            crc(volume.slice(32, 8), ByteBuffer.allocate(8), block.slice(4, block.limit() - 4)));
    assertThat(block.getInt(4)).isEqualTo(1);
    assertThat(block.getInt(8)).isEqualTo(block.limit());
    assertThat(block.getLong(12)).isEqualTo(1024);
    assertThat(block.getLong(20)).isEqualTo(volume.limit());
    assertThat(block.get(28)).isEqualTo((byte) 19);
    assertThat(block.slice(31, 16)).isEqualTo(volume.slice(1024 + 24, 16));

    ByteBuffer note = golden("object.uploads");
    assertThat(note.getInt(0)).isEqualTo(crc(note.slice(4, note.getInt(4) - 4)));
    assertThat(note.getLong(8)).isEqualTo(0x100_0000_0002L);
    assertThat(note.getLong(16)).isEqualTo(64);
  }
}
