package org.martlet.objectserver.store.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.FullCompaction;
import org.martlet.common.runtime.Waiting;
import org.martlet.objectserver.state.Forms;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// Rewritten records in the log, and the full compaction that removes their earlier forms.
class RewriteTest {
  private static final String MARKER = "plain as day";
  private static final byte[] PLAIN = MARKER.repeat(100).getBytes(UTF_8);
  private static final byte[] SEALED = Samples.body(1, 1300);
  private static final int OBJECTS = 10;

  private final Machine machine = Machine.fresh();

  private static void store(DeviceStore store, Mutation change) {
    assertThat(store.submit(change).join()).isInstanceOf(MutationOutcome.Stored.class);
  }

  private static ObjectRecord nextForm(DeviceStore store, int n) throws StoreFault {
    ObjectRecord old = store.read(Samples.key(n)).orElseThrow().record();
    HeaderMap headers =
        HeaderMap.of(Map.of(Attributes.CRYPTO, "key", Attributes.QUEUE_IF_REPLACED, "parts"));
    ObjectState form =
        ObjectState.put(
            Timestamp.ZERO, Samples.etag(SEALED), SEALED.length, headers, "", HeaderMap.EMPTY);
    return old.withState(Forms.next(old.state(), form).orElseThrow());
  }

  private static Mutation pushed(ObjectRecord record, byte[] body) {
    return new Mutation.Apply(
        record, Optional.of(Samples.inline(body)), Precondition.NONE, DueTargets.NONE);
  }

  private static FullCompaction compacted(DeviceStore store) throws Exception {
    store.compactFully();
    Waiting.await("the compaction's end", () -> !store.fullCompaction().isRunning());
    return store.fullCompaction();
  }

  private boolean hasPlaintext() {
    return machine.disk.contents().values().stream()
        .anyMatch(file -> new String(file, ISO_8859_1).contains(MARKER));
  }

  @Test
  void aRewriteLeavesNoNoteAndKeepsTagsThatCameBetween() throws Exception {
    try (LogDeviceStore store = machine.open()) {
      store(store, Samples.putWatched(1, 10, PLAIN));
      ObjectRecord form = nextForm(store, 1);
      store(store, Samples.tags(Samples.key(1), Samples.at(10), 20));
      ObjectRecord tagged = store.read(Samples.key(1)).orElseThrow().record();

      store(store, pushed(form, SEALED));

      assertThat(store.submit(pushed(tagged, PLAIN)).join())
          .isInstanceOf(MutationOutcome.Superseded.class);
      assertThat(store.read(Samples.key(1)).orElseThrow().record().state())
          .isEqualTo(form.state().with(tagged.state().registers()));
      assertThat(store.queue(0, 10)).isEmpty();
      store(store, Samples.delete(1, 30));
      assertThat(store.queue(0, 10)).hasSize(1);
    }
  }

  @Test
  void aFullCompactionCountsWhatIsClearAndLeavesNoEarlierForm() throws Exception {
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      Samples.putBlob(store, 0, 10, MARKER.repeat(1000).getBytes(UTF_8));
      for (int n = 1; n < OBJECTS; n++) {
        store(store, Samples.put(n, 10, PLAIN));
      }
      assertThat(compacted(store)).isEqualTo(FullCompaction.done(OBJECTS, 0));
      for (int n = 0; n < OBJECTS; n++) {
        store(store, pushed(nextForm(store, n), SEALED));
      }
      assertThat(hasPlaintext()).isTrue();
      assertSurvivesAPowerCut();

      assertThat(compacted(store)).isEqualTo(FullCompaction.done(0, 0));

      assertThat(hasPlaintext()).isFalse();
      assertSurvivesAPowerCut();
    }
  }

  private void assertSurvivesAPowerCut() throws IOException {
    CrashChoice cut = CrashChoice.keepNothing();
    for (Machine after : List.of(machine.asAfter(cut), machine.asAfter(cut).withoutIndex())) {
      try (LogDeviceStore store = after.open(Machine.smallConfig())) {
        for (int n = 0; n < OBJECTS; n++) {
          try (OpenObject object = store.open(Samples.key(n)).orElseThrow()) {
            assertThat(Samples.bodyOf(object, 1000)).isEqualTo(SEALED);
          }
        }
        assertThat(store.recovery().damagedBytes()).isZero();
        Checks.isConsistent(store);
      }
    }
  }

  @Test
  void aDeviceWithoutRecordsOpensWithItsIndexAfterAFullCompaction() throws Exception {
    try (LogDeviceStore store = machine.open()) {
      compacted(store);
      assertThat(compacted(store)).isEqualTo(FullCompaction.done(0, 0));

      try (LogDeviceStore again = machine.asAfter(CrashChoice.keepNothing()).open()) {
        assertThat(again.recovery().indexRebuilt()).isFalse();
        assertThat(again.recovery().mayHaveLostRecords()).isFalse();
        assertThat(compacted(again)).isEqualTo(FullCompaction.done(0, 0));
      }
    }
  }
}
