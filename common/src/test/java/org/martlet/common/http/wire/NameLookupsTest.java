package org.martlet.common.http.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Waiting;

class NameLookupsTest {
  private static final List<InetAddress> FOUND = List.of(InetAddress.getLoopbackAddress());
  private static final Duration FOREVER = Duration.ofDays(1);

  private final CompletableFuture<Void> nameServerGivesUp = new CompletableFuture<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final List<String> lost = new CopyOnWriteArrayList<>();
  @AutoClose private final NameLookups lookups = new NameLookups(this::resolve);

  private List<InetAddress> resolve(String name) throws UnknownHostException {
    boolean isUnknown = name.startsWith("gone") || lost.contains(name);
    asked.add(name);
    if (isUnknown) {
      nameServerGivesUp.join();
      throw new UnknownHostException(name);
    }
    return FOUND;
  }

  @Test
  void namesThatGetNoAnswerDelayNoOtherName() {
    List<CompletableFuture<List<InetAddress>>> waiting =
        IntStream.range(0, 300).mapToObj(i -> lookups.addresses("gone" + i % 3, FOREVER)).toList();

    assertThat(lookups.addresses("node1", FOREVER).join()).isEqualTo(FOUND);

    nameServerGivesUp.complete(null);
    for (CompletableFuture<List<InetAddress>> lookup : waiting) {
      assertThatThrownBy(lookup::join).hasCauseInstanceOf(UnknownHostException.class);
    }
    assertThat(asked).containsExactlyInAnyOrder("gone0", "gone1", "gone2", "node1");
  }

  @Test
  void aCallerThatCannotWaitGetsTheLastAddress() {
    assertThat(lookups.addresses("node1", Duration.ZERO).join()).isEqualTo(FOUND);
    lost.add("node1");
    CompletableFuture<List<InetAddress>> patient = lookups.addresses("node1", FOREVER);

    assertThat(lookups.addresses("node1", Duration.ZERO).join()).isEqualTo(FOUND);

    nameServerGivesUp.complete(null);
    assertThat(patient.handle((found, failure) -> failure).join())
        .isInstanceOf(UnknownHostException.class);
  }

  @Test
  void theFailureOfAnEarlierLookupHidesNoMachineThatIsBack() {
    lookups.addresses("node1", FOREVER).join();
    lost.add("node1");
    lookups.addresses("node1", Duration.ZERO).join();
    Waiting.await("the second question", Duration.ofSeconds(20), () -> asked.size() == 2);
    lost.clear();

    CompletableFuture<List<InetAddress>> later = lookups.addresses("node1", FOREVER);
    nameServerGivesUp.complete(null);

    assertThat(later.join()).isEqualTo(FOUND);
  }

  @Test
  void everyCallAsksAgain() {
    nameServerGivesUp.complete(null);
    for (int i = 0; i < 2; i++) {
      assertThat(lookups.addresses("node1", FOREVER).join()).isEqualTo(FOUND);
      assertThatThrownBy(lookups.addresses("gone", FOREVER)::join)
          .hasCauseInstanceOf(UnknownHostException.class);
    }
    assertThat(asked).containsExactly("node1", "gone", "node1", "gone");
  }

  @Test
  void aLookupAfterTheEndFails() {
    lookups.close();
    assertThatThrownBy(lookups.addresses("node1", FOREVER)::join)
        .hasCauseInstanceOf(RejectedExecutionException.class);
  }
}
