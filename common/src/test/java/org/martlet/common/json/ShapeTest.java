package org.martlet.common.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShapeTest {
  record Message(
      String name,
      @JsonProperty("new") Optional<String> next,
      @OrEmpty boolean dryRun,
      @OrEmpty Map<String, List<String>> groups) {}

  @Test
  void theNamesAreThoseOfTheMapper() {
    assertThat(Shape.names(Message.class))
        .containsExactlyInAnyOrder("name", "new", "dry_run", "groups");
  }

  @Test
  void whatMayBeMissingIsEmpty() {
    assertThat(Json.read("{\"name\":\"a\"}".getBytes(UTF_8), Message.class))
        .isEqualTo(new Message("a", Optional.empty(), false, Map.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'name': '', 'new': null, 'dry_run': true, 'groups': {'a': ['b']}} |",
        "{} | name",
        "{'name': null} | name",
        "{'name': '', 'new': 5} | new",
        "{'name': '', 'dry_run': null} | dry_run",
        "{'name': '', 'groups': []} | groups",
        "{'name': '', 'groups': {'ann': [null]}} | ann"
      })
  void theFirstWrongFieldIsNamed(String json, String field) {
    assertThat(Shape.misfit(Json.MAPPER.readTree(json.replace('\'', '"')), Message.class))
        .map(Shape.Misfit::field)
        .isEqualTo(Optional.ofNullable(field));
  }
}
