package org.martlet.common.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.martlet.common.history.History.Change;
import org.martlet.common.history.History.Read;

class RegisterHistoryTest {
  private long seconds;
  private final History history = new History(() -> seconds * 1_000_000_000);

  private <T> void during(int begin, int end, Supplier<T> beginning, Consumer<T> ending) {
    seconds = begin;
    T begun = beginning.get();
    seconds = end;
    ending.accept(begun);
  }

  private void write(int begin, int end, String value, Consumer<Change> outcome) {
    during(begin, end, () -> history.write("A", "k", value), outcome);
  }

  private void writeIf(int begin, int end, Condition condition, Consumer<Change> outcome) {
    during(begin, end, () -> history.writeIf("A", "k", condition, "at " + begin), outcome);
  }

  private void read(int begin, int end, String value) {
    during(begin, end, () -> history.read("B"), read -> read.saw("k", value));
  }

  private void assertViolation(String culprit) {
    assertThat(history.violations()).hasSize(1);
    assertThat(history.violations().getFirst().excerpt().lines().filter(l -> l.startsWith(">")))
        .singleElement()
        .asString()
        .endsWith(culprit);
  }

  @Test
  void aStaleReadIsShownWithTheWritesAroundIt() {
    write(1, 2, "a", Change::done);
    write(3, 4, "b", Change::done);
    read(5, 6, "a");
    read(7, 8, "b");

    assertThatThrownBy(history::assertLinearizable)
        .hasMessage(
            """
            Registers in violation: 1
            k is not linearizable: no order explains the line with > (seconds)
                  1.000000 ..     2.000000  A: write a
                  3.000000 ..     4.000000  A: write b
            >     5.000000 ..     6.000000  B: read a\
            """);
  }

  @Test
  void readsDuringAWriteSeeEitherValueButDoNotGoBack() {
    write(1, 20, "a", Change::done);
    read(2, 3, null);
    read(4, 7, "a");
    read(5, 6, null);
    history.assertLinearizable();

    read(8, 9, null);
    assertViolation("read nothing");
  }

  @Test
  void aWriteOfUnknownOutcomeTakesEffectAtAnyLaterTimeButOnlyOnce() {
    write(1, 2, "a", Change::unknown);
    write(3, 4, "b", Change::done);
    read(5, 6, "b");
    read(7, 8, "a");
    write(9, 10, "c", Change::done);
    history.assertLinearizable();

    read(11, 12, "a");
    assertViolation("read a");
  }

  @Test
  void aDeletionThatNeverEndsExplainsOneDisappearance() {
    history.delete("A", "k");
    write(1, 2, "a", Change::done);
    read(3, 4, null);
    write(5, 6, "b", Change::done);
    history.assertLinearizable();

    read(7, 8, null);
    assertViolation("read nothing");
  }

  @Test
  void nobodyReadsAWriteThatWasNotDone() {
    write(1, 4, "a", Change::notDone);
    read(2, 3, "a");
    assertViolation("read a");
  }

  @Test
  void nobodyReadsAWriteBeforeItBegins() {
    read(1, 2, "a");
    write(3, 4, "a", Change::unknown);
    assertViolation("read a");
  }

  @Test
  void ofRivalsOnlyOneWins() {
    writeIf(1, 5, Condition.ABSENT, Change::done);
    writeIf(2, 3, Condition.ABSENT, Change::refused);
    history.assertLinearizable();

    writeIf(4, 6, Condition.ABSENT, Change::done);
    assertViolation("write at 4 if it holds nothing");
  }

  @Test
  void aRefusalNeedsAReasonEvenIfNobodyReadsIt() {
    write(1, 2, "a", Change::done);
    writeIf(5, 6, Condition.is("a"), Change::refused);
    assertViolation("write at 5 if it holds a: refused");

    write(3, 4, "b", Change::unknown);
    history.assertLinearizable();
  }

  @Test
  void aListingReadsTheNamesThatItLeavesOutToo() {
    history.write("A", "j", "a").done();
    history.write("A", "k", "b").done();
    seconds++;
    Read listing = history.read("B");
    listing.saw(List.of("i", "j", "k"), Map.of("j", "a"));

    assertThat(history.violations()).extracting(Violation::name).containsExactly("k");
  }
}
