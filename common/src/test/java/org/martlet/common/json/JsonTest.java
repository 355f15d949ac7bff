package org.martlet.common.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;

class JsonTest {
  record Pass(
      boolean complete,
      List<String> ringNames,
      @Nullable Long age,
      Optional<String> fault,
      @Nullable List<@Nullable Long> gaps) {
    Pass {
      ringNames = List.copyOf(ringNames);
    }
  }

  private static Pass read(String text) {
    return Json.read(text.replace('\'', '"').getBytes(UTF_8), Pass.class);
  }

  @Test
  void fieldsHaveTheOrderOfTheComponentsAndSnakeCase() {
    assertThat(Json.text(new Pass(true, List.of("a"), null, Optional.of("x"), null)))
        .isEqualTo(
            "{'complete':true,'ring_names':['a'],'age':null,'fault':'x','gaps':null}"
                .replace('\'', '"'));
  }

  record Asked(int failed) {
    public boolean isComplete() {
      return failed == 0;
    }

    public int getLeft() {
      return failed;
    }

    @JsonProperty("sound")
    public boolean isSound() {
      return true;
    }
  }

  @Test
  void aMethodOfARecordIsAFieldOnlyIfItSaysSo() {
    assertThat(Json.text(new Asked(0))).isEqualTo("{\"failed\":0,\"sound\":true}");
  }

  @Test
  void whatMayBeMissingMayBeNullAndUnknownFieldsAreSkipped() {
    Pass least = new Pass(false, List.of(), null, Optional.empty(), null);

    assertThat(read("{'complete':false,'ring_names':[],'later':1}")).isEqualTo(least);
    assertThat(read("{'complete':false,'ring_names':[],'age':null,'fault':null}")).isEqualTo(least);
    assertThat(read("{'complete':false,'ring_names':[],'gaps':[null]}").gaps()).containsOnlyNulls();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'ring_names':[]}",
        "{'complete':null,'ring_names':[]}",
        "{'complete':true}",
        "{'complete':true,'ring_names':null}",
        "{'complete':true,'ring_names':[null]}",
        "{'complete':true,'ring_names':[]} {}",
        "[]",
        "null",
        ""
      })
  void allElseThatIsMissingIsRefused(String text) {
    assertThatThrownBy(() -> read(text)).isInstanceOf(JacksonException.class);
  }
}
