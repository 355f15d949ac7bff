package org.martlet.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

class CodedBodyTest {
  private static final CodedBody BODY =
      new CodedBody(
          new BodyId(new Timestamp(179853120012345L, 0x0123456789abcdefL)),
          2,
          1,
          new Scheme(4, 2),
          5_000_000_001L,
          0xcafef00d,
          List.of(0, 1, -1, Integer.MAX_VALUE, Integer.MIN_VALUE, 0xabcd),
          Instant.ofEpochSecond(1798531500, 123_456_789));

  @Test
  void readsAndWritesTheGoldenText() throws Exception {
    List<String> golden = Files.readAllLines(Path.of("src/test/resources/golden/coded-body-1.txt"));
    CodedBody encrypted =
        new CodedBody(
            BODY.id(), 0, 1, Scheme.copies(2), 7, 42, List.of(42, 42), Instant.EPOCH, true);
    assertThat(golden).containsExactly(BODY.text(), encrypted.text());
    assertThat(golden)
        .map(text -> CodedBody.in(Headers.of("X-Object-Sysmeta-Coded", text)).orElseThrow())
        .containsExactly(BODY, encrypted);
  }

  @Test
  void readsTheLongestText() {
    CodedBody longest =
        new CodedBody(
            BODY.id(),
            Integer.MAX_VALUE,
            Integer.MAX_VALUE,
            new Scheme(16, 16),
            Long.MAX_VALUE,
            0,
            Collections.nCopies(32, 0),
            Instant.ofEpochMilli(Long.MAX_VALUE));
    assertThat(CodedBody.parse(longest.text())).isEqualTo(longest);
  }

  @Test
  void damagedTextIsRefusedOrMeansExactlyWhatItSays() {
    Random random = new Random(1);
    List<String> noise = List.of("", ";", "-", "+", "0", "9999999999", "F", "_", ".", " ", "٣");
    for (int round = 0; round < 3000; round++) {
      int at = random.nextInt(BODY.text().length());
      String text =
          new StringBuilder(BODY.text())
              .replace(
                  at,
                  at + random.nextInt(1 << random.nextInt(8)),
                  noise.get(random.nextInt(noise.size())))
              .toString();
      try {
        assertThat(CodedBody.parse(text).text()).isEqualTo(text);
      } catch (IllegalArgumentException refused) {
        assertThat(refused.getMessage()).startsWith("not a coded body");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "4", "4+0", "1+2", "0+2", "30+3", "4+-2", "4+2+1", "99999999999+1"})
  void namesASchemeThatItRefuses(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Scheme.parse(text))
        .withMessageContainingAll(text, "scheme");
  }
}
