package org.martlet.clusterclient.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Standing;

class ElectorateTest {
  @ParameterizedTest
  @CsvSource({
    "a, a, true",
    "a, a=filling, true",
    "ab, a, false",
    "abc, a b, true",
    "abc, a x y, false",
    "abc, a b=filling, false",
    "abc, a b=unheard-of, false",
    "abc, a=filling b=filling c=filling, true",
    "abc, a b=newcomer, false",
    "a, a=newcomer, true",
    "ab, a b=newcomer, true",
    "abc, a b=left, false",
    "abc, a b=left c=filling, false",
    "abcd, a b, false",
    "abd abc, a b, true",
    "abd abc, a c, false",
    "abd abc, a d=newcomer, false",
    "abd abc, a c d=newcomer, true",
    "abd abc, a c=left d=newcomer, true",
    "abd abc, a c d=filling, false",
    "def abc, d=filling e=filling f=filling a b, true",
    "def abc, d=newcomer e=newcomer f=newcomer a, false"
  })
  void answersAreEnoughByEachRing(String rings, String answers, boolean enough) {
    List<Set<String>> primaries =
        Arrays.stream(rings.split(" ")).map(ring -> Set.of(ring.split(""))).toList();
    Map<String, Standing> heard = new HashMap<>();
    for (String answer : answers.split(" ", -1)) {
      Headers headers =
          answer.length() == 1
              ? new Headers()
              : Headers.of(BackendHeaders.STANDING, answer.substring(2));
      heard.put(answer.substring(0, 1), Standing.of(headers));
    }

    assertThat(new Electorate(primaries).isHeard(heard)).isEqualTo(enough);
  }
}
