package org.martlet.control.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import tools.jackson.databind.node.ObjectNode;

class JoinResponseTest {
  private static final String GOLDEN = Golden.text("join-response");

  private static JoinResponse parse(String json) {
    return JoinResponse.parse(json.getBytes(UTF_8));
  }

  private static String without(String... fields) {
    return ((ObjectNode) Json.MAPPER.readTree(GOLDEN)).remove(List.of(fields)).toString();
  }

  /// The bytes of a builder depend on the compressor.
  @Test
  void itIsSentAsItWas() {
    String builder = "H4sI[\\w+/=]+";
    assertThat(new String(parse(GOLDEN).toJson(), UTF_8).replaceAll(builder, ""))
        .isEqualTo(GOLDEN.replaceAll(builder, ""));
  }

  @Test
  void aBackupFromBeforeEncryptionHasNoKeys() {
    assertThat(parse(without("encryption", "master_keys")).encryption().keys().reveal()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "accept_plain", "authorities", "authority_key", "names"})
  void noOtherFieldMayBeMissing(String field) {
    assertThatThrownBy(() -> parse(without(field)))
        .hasMessage("its response is not understood")
        .hasNoCause();
  }

  @Test
  void aLaterVersionIsNamedWhateverItsFields() {
    assertThatThrownBy(() -> parse("{\"version\":2}")).hasMessageContaining("a later version");
  }
}
