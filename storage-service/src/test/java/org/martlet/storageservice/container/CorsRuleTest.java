package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CorsRuleTest {
  @Test
  void theHeadersThatArePairedWithPatternsHaveABound() {
    CorsRule rule = new CorsRule("", List.of("*"), List.of("GET"), List.of("X-*-a"), List.of(), "");
    assertThat(rule.allows("o", "GET", Collections.nCopies(256, "x-b-a"))).isTrue();
    assertThat(rule.allows("o", "GET", Collections.nCopies(257, "x-b-a"))).isFalse();
    assertThat(rule.allows("o", "GET", List.of("x-a"))).isFalse();
  }
}
