package org.martlet.proxyserver.auth.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.storageservice.seal.SealingKeysTest;

class AccessKeyIdsTest {
  private final AccessKeyIds ids = new AccessKeyIds(SealingKeysTest.keys("one"));

  @Property(tries = 300)
  void anIdHasAmazonsFormAndIsKnownAsOurs(@ForAll long seed) {
    String id = ids.next(new SplittableRandom(seed));
    assertThat(id).matches("MART[A-Z2-7]{16}");
    assertThat(KeyPair.isId(id)).isTrue();
    assertThat(ids.isGenuine(id)).isTrue();
    assertThat(new AccessKeyIds(SealingKeysTest.keys("two")).isGenuine(id)).isFalse();
  }

  @Test
  void almostNoIdThatSomebodyMakesUpIsOurs() {
    AccessKeyIds others = new AccessKeyIds(SealingKeysTest.keys("two"));
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 10_000; i++) {
      assertThat(ids.isGenuine(others.next(random))).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "test:tester",
        "AKIAIOSFODNN7EXAMPLE",
        "MART",
        "MARTAAAAAAAAAAAAAAA1",
        "MARTaaaaaaaaaaaaaaaa",
        "MART/../AAAAAAAAAAAA",
        "MARTAAAAAAAAAAAAAAAAA"
      })
  void otherTextsAreNoIds(String text) {
    assertThat(ids.isGenuine(text)).isFalse();
  }
}
