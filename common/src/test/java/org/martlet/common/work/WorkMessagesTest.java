package org.martlet.common.work;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.common.json.StrictJson;
import org.martlet.common.replication.DropAnswer;
import org.martlet.common.replication.ReclaimAnswer;
import org.martlet.common.replication.Repairs;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class WorkMessagesTest {
  /// What a writer may leave out. The tests below say what that means.
  private static final Set<String> OPTIONAL = Set.of("next", "after", "version", "hides");

  static Stream<Arguments> messages() {
    return Stream.of(
        arguments("expiring", ExpiringObjects.class),
        arguments("expiring-end", ExpiringObjects.class),
        arguments("expiring-hides", ExpiringObjects.class),
        arguments("queue", QueuePage.class),
        arguments("queue-end", QueuePage.class),
        arguments("containers", FoundContainers.class),
        arguments("misplaced", MisplacedContainers.class),
        arguments("deleted-accounts", ReapableAccounts.class),
        arguments("aged", AgedObjects.class),
        arguments("aged-versions", AgedObjects.class),
        arguments("aged-due", AgedObjects.Due.class),
        arguments("aged-index", AgedObjects.Index.class),
        arguments("repairs", Repairs.class),
        arguments("drop", DropAnswer.class),
        arguments("reclaim", ReclaimAnswer.class),
        arguments("reclaim-end", ReclaimAnswer.class));
  }

  private static <T> T read(String json, Class<T> type) {
    return StrictJson.read(json.getBytes(UTF_8), type);
  }

  @ParameterizedTest
  @MethodSource("messages")
  void theBytesStay(String name, Class<?> type) {
    if (type == QueuePage.class) {
      // The fields of an entry had another order in each process.
      assertThat(Json.MAPPER.readTree(Json.text(read(Golden.text(name), type))))
          .isEqualTo(Json.MAPPER.readTree(Golden.text(name)));
    } else {
      Golden.roundTrip(name, type);
    }
  }

  @ParameterizedTest
  @MethodSource("messages")
  void aMissingOrUnreadableFieldIsRefused(String name, Class<?> type) {
    JsonNode message = Json.MAPPER.readTree(Golden.text(name));
    List<JsonNode> objects = new ArrayList<>(List.of(message));
    message.valueStream().filter(JsonNode::isArray).forEach(items -> objects.add(items.get(0)));
    for (JsonNode each : objects) {
      ObjectNode object = (ObjectNode) each;
      for (String field : List.copyOf(object.propertyNames())) {
        JsonNode value = object.get(field);
        object.putArray(field).addArray();
        assertThatThrownBy(() -> read(message.toString(), type), field)
            .isInstanceOf(IllegalArgumentException.class);
        if (!OPTIONAL.contains(field)) {
          object.putNull(field);
          assertThatThrownBy(() -> read(message.toString(), type), field)
              .isInstanceOf(IllegalArgumentException.class);
          object.remove(field);
          assertThatThrownBy(() -> read(message.toString(), type), field)
              .isInstanceOf(IllegalArgumentException.class);
        }
        object.set(field, value);
      }
    }
  }

  @Test
  void anExpiringObjectIsAVersionOnlyIfItSaysSo() {
    List<ExpiringObjects.Expiring> objects =
        read(Golden.text("expiring-end"), ExpiringObjects.class).items();
    assertThat(objects)
        .map(one -> one.path() + " " + one.version() + " " + one.hides())
        .containsExactly(
            "/AUTH_test/v/o 1798693484.05731_0000677a45650001 false", "/AUTH_test/c/o null false");
  }

  @Test
  void aMalformedNameOrVersionIsRefusedWithItsPage() {
    String golden = Golden.text("expiring");
    for (String json :
        List.of(golden.replace("\"v\"", "\"\""), golden.replace("1798693484.", "x"))) {
      assertThatThrownBy(() -> read(json, ExpiringObjects.class))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void onlyATruthValueMakesAVersionDue() {
    for (String json : List.of("", "[]", "{\"due\":1}", "{\"due\":\"true\"}", "{\"due\":true")) {
      assertThatThrownBy(() -> read(json, AgedObjects.Due.class))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void anUnknownOutcomeIsNotADrop() {
    assertThat(new DropAnswer("gone").leavesNothing()).isTrue();
    assertThat(new DropAnswer("changed").leavesNothing()).isFalse();
    assertThatThrownBy(new DropAnswer("later")::leavesNothing)
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void anEmptyPageIsNotTheEnd() throws Exception {
    List<String> seen = new ArrayList<>();
    Page.<String>each(
        from ->
            from.isEmpty()
                ? Page.of(List.of(), Optional.of("on"))
                : Page.of(List.of(from.get()), Optional.empty()),
        seen::add);
    assertThat(seen).containsExactly("on");
  }
}
