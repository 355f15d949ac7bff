package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.kv.CountedKeyValues;
import org.martlet.common.model.Facet;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;

/// An object with a hundred thousand versions: each request looks at what it is about, however
/// many others there are.
@Tag("slow")
class ManyVersionsTest {
  private static final int MANY = 100_000;
  private static final int GROUP = 1_000;

  /// Entries of the index, digests and counts among them.
  private static final int FEW = 30;

  private static final byte[] BODY = {1};

  private static void put(DeviceStore store, int first) {
    List<CompletableFuture<MutationOutcome>> answers = new ArrayList<>();
    for (int ticks = first; ticks < first + GROUP; ticks++) {
      answers.add(store.submit(Samples.putVersion(1, ticks, BODY)));
    }
    answers.forEach(answer -> assertThat(answer.join()).isInstanceOf(MutationOutcome.Stored.class));
  }

  private static void does(DeviceStore store, Mutation change) {
    assertThat(store.submit(change).join()).isInstanceOf(MutationOutcome.Stored.class);
  }

  private static ObjectKey version(long ticks) {
    return Samples.key(1).with(Facet.VERSION, Samples.at(ticks));
  }

  @Test
  void eachRequestLooksAtWhatItIsAbout() throws Exception {
    Machine machine = Machine.fresh();
    machine.initialise();
    CountedKeyValues index = new CountedKeyValues(machine.databases);
    try (LogDeviceStore store =
        LogDeviceStore.open(Machine.config(), machine.environment(Machine.CLUSTER, index))) {
      for (int first = 1; first < MANY; first += GROUP) {
        put(store, first);
      }
      index.takeLooks();

      assertThat(store.current(Samples.key(1))).isEqualTo(version(MANY));
      assertThat(store.open(version(MANY))).isPresent();
      assertThat(index.takeLooks()).as("to read the current one").isLessThan(FEW);

      does(store, Samples.putVersion(1, MANY + 1, BODY));
      assertThat(index.takeLooks()).as("to write another").isLessThan(FEW);

      does(store, Samples.removal(1, MANY + 1, MANY + 2));
      assertThat(index.takeLooks()).as("to remove the current one").isLessThan(FEW);
      assertThat(store.current(Samples.key(1))).isEqualTo(version(MANY));

      does(store, Samples.removal(1, MANY / 2, MANY + 3));
      does(store, Samples.choice(1, 7, MANY + 4));
      assertThat(store.current(Samples.key(1))).isEqualTo(version(7));
      assertThat(index.takeLooks()).as("to remove one and choose another").isLessThan(2 * FEW);
    }
  }
}
