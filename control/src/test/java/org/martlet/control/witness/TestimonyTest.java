package org.martlet.control.witness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;

final class TestimonyTest {
  @Test
  void keepsItsBytes() {
    Testimony stored = Golden.roundTrip("testimony", Testimony.class);

    assertThat(stored.seen()).isEqualTo(Map.of("object/1", List.of(new Stamp(5, 6))));
  }

  @Test
  void aStampThatLacksAnythingIsDamage() {
    for (String stamp : List.of("[5]", "[]", "null", "[5,null]", "[5,-1]", "{}")) {
      byte[] json = Golden.text("testimony").replace("[5,6]", stamp).getBytes(UTF_8);
      assertThatThrownBy(() -> Testimony.parse(json), stamp)
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
