package org.martlet.storageservice.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ComparisonsTest {
  @Test
  void aConditionIsComparedAgainOnlyWithAnotherValue() {
    List<String> compared = new ArrayList<>();
    Predicate<String> wanted = value -> compared.add(value) && value.equals("yes");
    Comparisons comparisons = new Comparisons();
    for (int key = 0; key < 1000; key++) {
      assertThat(comparisons.isWanted(wanted, "yes")).isTrue();
    }
    assertThat(comparisons.isWanted(wanted, "no")).isFalse();
    assertThat(comparisons.isWanted("no"::equals, "no")).isTrue();
    assertThat(compared).containsExactly("yes", "no");
  }

  @Test
  void afterACostlyJudgementTheNextOneHoldsNoCarrierThread() throws Exception {
    Comparisons comparisons = new Comparisons();
    Supplier<Boolean> isVirtual =
        () -> {
          long start = System.nanoTime();
          while (System.nanoTime() - start < 3_000_000) {
            Thread.onSpinWait();
          }
          return Thread.currentThread().isVirtual();
        };
    FutureTask<List<Boolean>> request =
        new FutureTask<>(() -> List.of(comparisons.judge(isVirtual), comparisons.judge(isVirtual)));
    Thread.startVirtualThread(request);
    assertThat(request.get()).containsExactly(true, false);
  }
}
