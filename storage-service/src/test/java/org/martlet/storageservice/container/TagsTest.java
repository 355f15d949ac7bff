package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TagsTest {
  private static final int ROOM = 12 * 1024;

  private static Tags many(int count, String letter) {
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      values.put(i % 10 + letter.repeat(126) + i / 10, letter.repeat(256));
    }
    return new Tags(values);
  }

  @Test
  void areStoredReadablyInTheirOrder() {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("z", "1 & 2");
    values.put("a=b+c", "");
    values.put("ü", " %41");
    Tags tags = new Tags(values);
    assertThat(tags.stored(ROOM)).isEqualTo("z=1%20%26%202&a%3Db%2Bc=&%C3%BC=%20%2541");
    assertThat(Tags.parse(tags.stored(ROOM)).values()).containsExactlyEntriesOf(values);
  }

  @Test
  void noneAreAnEmptyText() {
    assertThat(Tags.NONE.stored(ROOM)).isEmpty();
    assertThat(Tags.parse("")).isEqualTo(Tags.NONE);
  }

  /// Ten of the greatest length fit into a register of an object server in every script.
  @ParameterizedTest
  @ValueSource(strings = {"a", " ", "é", "界"})
  void asManyAsAnObjectMayHaveFit(String letter) {
    Tags tags = many(10, letter);
    assertThat(tags.stored(ROOM)).hasSizeLessThanOrEqualTo(12 * 1024).matches("\\p{ASCII}*");
    assertThat(Tags.parse(tags.stored(ROOM))).isEqualTo(tags);
  }

  @Test
  void whatDoesNotFitIsRefused() {
    assertThatThrownBy(() -> many(50, "a").stored(ROOM))
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.INVALID));
  }
}
