package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
import org.martlet.objectserver.store.PeerRecord;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.MalformedRecord;

/// The files of a device of format 3, as they were first written. What the attributes and the body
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
      assertThat(store.format()).isEqualTo(3);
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
    Machine machine = Machine.ofFormat(3);
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      write(store);
      for (String file : FILES) {
        assertThat(FOLDER.resolve(file))
            .hasBinaryContent(machine.disk.contents().get(Machine.ROOT.resolve(file)));
      }
    }
  }

  @Test
  void format4ChangesNothingButTheNumber() throws IOException {
    Path folder = FOLDER.resolveSibling("format-4");
    Machine machine = Machine.ofFormat(3);
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      store.raiseFormat(4);
      write(store);
      for (String file : FILES) {
        assertThat(folder.resolve(file))
            .hasBinaryContent(machine.disk.contents().get(Machine.ROOT.resolve(file)));
      }
    }
    Machine later = Machine.fresh();
    for (String file : FILES) {
      GoldenDevice.install(later, file, Files.readAllBytes(folder.resolve(file)));
    }
    try (LogDeviceStore store = later.open(Machine.smallConfig())) {
      assertThat(store.format()).isEqualTo(4);
      assertThat(store.read(RECORD.key())).isPresent();
    }
  }

  @Test
  void readsWhatWasOnceWritten() throws IOException {
    Machine machine = Machine.fresh();
    for (String file : FILES) {
      GoldenDevice.install(machine, file, Files.readAllBytes(FOLDER.resolve(file)));
    }
    mustHaveIt(machine);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anOlderDeviceTakesNothingEncryptedUntilItIsRaised(int format) throws IOException {
    Machine machine = Machine.ofFormat(format);
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      store.submit(Samples.put(1, 50, BODY)).join();
      List<Mutation> all = new ArrayList<>(changes());
      all.add(Samples.withEvent(1, 100, changes().getFirst()));
      for (ObjectRecord pushed : List.of(RECORD, record(HeaderMap.EMPTY, METADATA))) {
        all.add(
            new Mutation.Apply(
                pushed, Optional.of(Samples.inline(BODY)), Precondition.NONE, DueTargets.NONE));
      }
      assertThat(all)
          .map(change -> store.submit(change).join())
          .containsOnly(new MutationOutcome.OldFormat());
      store.raiseFormat(3);
      write(store);
    }
    mustHaveIt(machine);
  }

  /// An older release takes a peer's record for an envelope.
  @Test
  void anOlderPeerCannotReadAnEncryptedRecord() {
    PeerRecord sent = new PeerRecord(RECORD, 7);
    assertThat(PeerRecord.decode(RECORD.key(), sent.encode())).isEqualTo(sent);
    assertThatThrownBy(() -> Envelope.decode(RECORD.key(), sent.encode()))
        .isInstanceOf(MalformedRecord.class);
  }
}
