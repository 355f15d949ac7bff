package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.protocol.Attributes;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.Precondition;

/// The files of devices of formats 3 and 4, as they were first written. What the attributes and the body
/// hold is the proxy's business.
class GoldenFormat3Test {
  private static final Path FOLDER = Path.of("src/test/resources/golden/format-3");
  private static final List<String> FILES = List.of("device.json", "volumes/00000001.vol");
  private static final byte[] BODY = Samples.body(5, 116);
  private static final HeaderMap METADATA = HeaderMap.of(Map.of(Attributes.CRYPTO_META, "meta"));
  private static final ObjectRecord RECORD =
      record(
          HeaderMap.of(Map.of(Attributes.CRYPTO, "key", Attributes.LISTED_SIZE, "100")),
          HeaderMap.EMPTY);

  private static ObjectRecord record(HeaderMap data, HeaderMap metadata) {
    return Samples.record(1, 100, BODY)
        .withState(
            ObjectState.put(
                Samples.at(100), Samples.etag(BODY), BODY.length, data, "a/b", metadata));
  }

  private static List<Mutation> changes() {
    return List.of(
        new Mutation.Put(RECORD, Samples.inline(BODY), Precondition.NONE, DueTargets.NONE),
        new Mutation.Post(
            RECORD.key(),
            new Metadata(Samples.at(200), METADATA),
            Optional.empty(),
            Precondition.NONE,
            DueTargets.NONE));
  }

  private static void write(LogDeviceStore store) {
    for (Mutation change : changes()) {
      assertThat(store.submit(change).join()).isInstanceOf(MutationOutcome.Stored.class);
    }
  }

  private static void mustHaveIt(Machine machine) throws IOException {
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      ObjectState state = store.read(RECORD.key()).orElseThrow().record().state();
      assertThat(state.data()).isEqualTo(RECORD.state().data());
      assertThat(state.metadata().headers()).isEqualTo(METADATA);
      Checks.isConsistent(store);
      store.audit();
      assertThat(store.auditReport().damagedSinceOpen()).isZero();
    }
  }

  @Test
  void writesTheSameBytesAsEver() throws IOException {
    Machine machine = Machine.fresh();
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      write(store);
      assertThat(FOLDER.resolve(FILES.getLast()))
          .hasBinaryContent(machine.disk.contents().get(Machine.ROOT.resolve(FILES.getLast())));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"format-3", "format-4"})
  void readsWhatWasOnceWritten(String folder) throws IOException {
    Machine machine = Machine.fresh();
    for (String file : FILES) {
      GoldenDevice.install(
          machine, file, Files.readAllBytes(FOLDER.resolveSibling(folder).resolve(file)));
    }
    mustHaveIt(machine);
  }
}
