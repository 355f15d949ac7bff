package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.common.protocol.CodedBody;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.StoreFault;

/// A device with fragments, a coded record and the note of the one that it replaced, and its index,
/// as they were first written.
class GoldenFragmentsTest {
  private static final Path FOLDER = Path.of("src/test/resources/golden/format-3-fragments");
  private static final List<String> FILES =
      List.of("blobs/03/0000010000000003", "device.json", "volumes/00000001.vol");
  private static final byte[] SMALL = Samples.body(1, 100);
  private static final byte[] LARGE = Samples.body(2, 3100);
  private static final CodedBody FIRST = Samples.coded(2, 100, SMALL);
  private static final CodedBody SECOND = Samples.coded(2, 200, LARGE);

  private static Reference write(LogDeviceStore store) throws StoreFault {
    Reference written = new Reference();
    Consumer<Mutation> submit =
        change -> assertThat(store.submit(change).join()).isInstanceOf(written.apply(change));
    submit.accept(Samples.putFragment(store, 2, FIRST, 0, SMALL));
    submit.accept(Samples.putCoded(2, 100, FIRST));
    submit.accept(Samples.putFragment(store, 2, SECOND, 2, LARGE));
    submit.accept(Samples.putCoded(2, 200, SECOND));
    store.checkpoint();
    return written;
  }

  @Test
  void writesTheSameBytesAsEver() throws IOException {
    Machine machine = Machine.fresh();
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      write(store);
      GoldenDevice.assertWrittenAsEver(machine, "fragments");
    }
  }

  @Test
  void readsWhatWasOnceWritten() throws IOException {
    Reference expected;
    try (LogDeviceStore store = Machine.fresh().open(Machine.smallConfig())) {
      expected = write(store);
    }
    assertThat(expected.all()).hasSize(4);
    Machine machine = Machine.fresh();
    for (String file : FILES) {
      GoldenDevice.install(machine, file, Files.readAllBytes(FOLDER.resolve(file)));
    }
    for (boolean rebuilt : List.of(true, false)) {
      try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
        assertThat(store.recovery().indexRebuilt()).isEqualTo(rebuilt);
        Checks.holdsExactly(store, expected);
      }
    }
  }

  @Test
  void theAuditFindsThatTheIndexHasLostItsSums() throws IOException {
    Machine machine = Machine.fresh();
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      write(store);
    }
    try (KeyValueStore index =
        machine.databases.open(Machine.ROOT.resolve("index"), ObjectIndex.families())) {
      index.write(
          index
              .newBatch()
              .deleteRange(ObjectIndex.families().getLast(), new byte[] {'y'}, new byte[] {'z'}),
          WriteMode.NO_LOG);
      index.flush();
    }
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      store.audit();
      assertThat(store.auditReport().alarms()).anyMatch(alarm -> alarm.contains("fragments"));
    }
  }
}
