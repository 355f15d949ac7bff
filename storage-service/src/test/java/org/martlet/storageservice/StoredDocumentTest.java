package org.martlet.storageservice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.martlet.storageservice.container.Failure;

class StoredDocumentTest {
  private final MemorySmallObjects objects = new MemorySmallObjects();
  private final StoredDocument<Integer> count = named("count");

  private StoredDocument<Integer> named(String name) {
    return new StoredDocument<>(
        objects,
        name,
        stored -> Integer.valueOf(new String(stored, UTF_8)),
        value -> value.toString().getBytes(UTF_8));
  }

  private void store(String name, Object value) {
    objects.all.put(name, value.toString().getBytes(UTF_8));
  }

  private static Optional<Integer> increment(StoredDocument<Integer> document, int attempts)
      throws InterruptedException {
    return document.update(
        attempts, () -> new IllegalStateException("lost"), old -> old.map(n -> n + 1));
  }

  @Test
  void aChangeThatLosesIsMadeAgainFromTheWinnersValue() throws Exception {
    store("count", 1);
    objects.beforeReplacing = () -> store("count", 10);

    assertThat(increment(count, 2)).contains(11);
    assertThat(count.read()).contains(11);
  }

  @Test
  void aChangeGivesUpAfterItsAttemptsAndEachIsGuarded() throws Exception {
    AtomicInteger other = new AtomicInteger(100);
    List<Boolean> guarded = new ArrayList<>();
    store("count", 1);
    objects.beforeReplacing = () -> store("count", other.incrementAndGet());
    StoredDocument<Integer> watched =
        count.guardedBy(
            attempt -> {
              guarded.add(attempt.run());
              return guarded.getLast();
            });

    assertThatThrownBy(() -> increment(watched, 3)).hasMessage("lost");
    assertThat(guarded).containsExactly(false, false, false);
    assertThat(count.read()).contains(103);
  }

  @Test
  void aDocumentThatIsDeletedMeanwhileStaysDeleted() throws Exception {
    store("count", 1);
    objects.beforeReplacing = () -> objects.all.remove("count");

    assertThat(increment(count, 5)).isEmpty();
    assertThat(objects.all).isEmpty();
  }

  @Test
  void aDamagedDocumentIsNotTakenForAMissingOneButCanBeReplacedOnPurpose() throws Exception {
    store("count", "damaged");

    assertThatThrownBy(() -> count.update(1, IllegalStateException::new, old -> Optional.of(0)))
        .isInstanceOf(NumberFormatException.class);
    assertThat(count.snapshot().replace(7)).isTrue();
    assertThat(count.read()).contains(7);
  }

  @Test
  void aLastingDocumentDoesNotBuildOnAWriteThatMayVanish() throws Exception {
    store("count", 1);
    objects.unsettled.add("count");

    assertThatThrownBy(() -> increment(count.lasting(), 1)).isInstanceOf(Failure.class);
    assertThat(count.read()).contains(1);
  }

  @Test
  void aPageGoesOnAfterNamesThatStandForNothing() throws Exception {
    List.of(1, 2, 3).forEach(n -> store("n" + n, n));

    assertThat(objects.page("n", "", 2, name -> named(name).read().filter(n -> n != 2)))
        .isEqualTo(new SmallObjects.Page<>(List.of(1), Optional.of("n2")));
    assertThat(objects.page("n", "n2", 2, name -> named(name).read()))
        .isEqualTo(new SmallObjects.Page<>(List.of(3), Optional.empty()));
  }
}
