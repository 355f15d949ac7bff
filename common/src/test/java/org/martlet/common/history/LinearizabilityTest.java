package org.martlet.common.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.history.Operation.Outcome;
import org.martlet.common.runtime.Seeds;

@Tag("short")
@Tag("simulations")
class LinearizabilityTest {

  @Test
  void smallHistoriesAreJudgedAsByTryingEveryOrder() {
    int seeds = Seeds.count(2_000, 100_000);
    int linearizable = 0;
    for (int seed = 0; seed < seeds; seed++) {
      Random random = new Random(seed);
      List<Operation> history = ofARegister(random, 9, 1 + random.nextInt(5), 3, seed % 4 == 0);
      for (int lies = random.nextInt(4); lies > 0; lies--) {
        falsify(history, random);
      }
      boolean expected = someOrderExplains(history, null);
      assertThat(Linearizability.firstUnexplained("k", history).isEmpty())
          .as("seed %d: %s", seed, history)
          .isEqualTo(expected);
      linearizable += expected ? 1 : 0;
    }
    assertThat(linearizable).isBetween(seeds / 4, seeds * 3 / 4);
  }

  @Test
  void aLongHistoryOfSixteenClientsIsDecidedEitherWay() {
    int length = Seeds.count(300, 500);
    List<Operation> history = ofARegister(new Random(1), length, 16, 10, false);
    assertThat(Linearizability.firstUnexplained("k", history)).isEmpty();

    long end = history.stream().mapToLong(Operation::end).max().orElseThrow();
    Operation early = history.stream().filter(LinearizabilityTest::wrote).findFirst().orElseThrow();
    Operation stale =
        new Operation("late", end + 1, end + 2, Outcome.READ, Condition.is(early.value()), null);
    history.add(stale);
    assertThat(Linearizability.firstUnexplained("k", history)).isEqualTo(Optional.of(stale));
  }

  private static boolean wrote(Operation operation) {
    return operation.outcome() == Outcome.WRITTEN && operation.value() != null;
  }

  private record Call(long begin, long effect, long end, boolean unknown) {}

  /// What clients that never rest see of a real register.
  private static List<Operation> ofARegister(
      Random random, int length, int clients, int oneUnknownIn, boolean valuesRepeat) {
    long[] free = new long[clients];
    List<Call> calls = new ArrayList<>();
    for (int i = 0; i < length; i++) {
      long begin = free[i % clients] + random.nextInt(3);
      long end = begin + random.nextInt(20);
      boolean unknown = random.nextInt(oneUnknownIn) == 0;
      calls.add(new Call(begin, random.nextLong(begin, end + (unknown ? 40 : 1)), end, unknown));
      free[i % clients] = end;
    }
    calls.sort(Comparator.comparingLong(Call::effect));
    List<Operation> history = new ArrayList<>();
    String held = null;
    String lastRead = null;
    for (Call call : calls) {
      if (!call.unknown && random.nextInt(5) < 2) {
        history.add(
            new Operation("", call.begin, call.end, Outcome.READ, Condition.is(held), null));
        lastRead = held;
        continue;
      }
      String fresh = "v" + (valuesRepeat ? random.nextInt(2) : history.size());
      String value = random.nextInt(4) == 0 ? null : fresh;
      Condition condition =
          switch (random.nextInt(8)) {
            case 0 -> Condition.ABSENT;
            case 1 -> Condition.PRESENT;
            case 2 -> Condition.is(lastRead);
            case 3 -> Condition.is(length < 100 ? held : lastRead);
            default -> null;
          };
      boolean holds = condition == null || condition.holdsFor(held);
      Outcome outcome = call.unknown ? Outcome.UNKNOWN : holds ? Outcome.WRITTEN : Outcome.REFUSED;
      history.add(new Operation("", call.begin, call.end, outcome, condition, value));
      if (holds && (!call.unknown || random.nextBoolean())) {
        held = value;
      }
    }
    return history;
  }

  /// Gives one operation another result, which may or may not be possible.
  private static void falsify(List<Operation> history, Random random) {
    int index = random.nextInt(history.size());
    Operation old = history.get(index);
    Condition other = Condition.is(history.get(random.nextInt(history.size())).value());
    Outcome outcome = List.of(Outcome.READ, Outcome.WRITTEN, Outcome.REFUSED).get(index % 3);
    history.set(index, new Operation("", old.begin(), old.end(), outcome, other, old.value()));
  }

  private static boolean someOrderExplains(List<Operation> rest, String held) {
    long firstEnd =
        rest.stream()
            .filter(each -> each.outcome() != Outcome.UNKNOWN)
            .mapToLong(Operation::end)
            .min()
            .orElse(Long.MAX_VALUE);
    for (Operation next : rest) {
      if (next.begin() <= firstEnd && (next.demand() == null || next.demand().holdsFor(held))) {
        List<Operation> others = new ArrayList<>(rest);
        others.remove(next);
        if (someOrderExplains(others, next.writes() ? next.value() : held)) {
          return true;
        }
      }
    }
    return firstEnd == Long.MAX_VALUE;
  }
}
