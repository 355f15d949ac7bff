package org.martlet.common.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.CaseFormat;
import java.io.ByteArrayInputStream;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Holds the parser to the mapper. The fields come from [ListedRow], so it can forget none.
class ListedRowsFuzzTest {
  private static final List<String> PIECES =
      List.of(
          "a", "/", "\"", "\\", "\0", "\n", " ", "%2F", "é", "\u2028", "😀", "]", "},{", "name");
  private static final byte[] SYNTAX = "[]{}\",:\\ 0-.entf".getBytes(UTF_8);

  private final Random random = new Random(53);

  @Test
  void everyListingIsReadAsTheMapperReadsIt() {
    for (int i = 0; i < 500; i++) {
      byte[] json = listing();
      List<ListedRow> streamed = new ArrayList<>();
      try (ListedRows rows = new ListedRows(trickle(json))) {
        while (rows.hasNext()) {
          streamed.add(rows.next());
        }
      }
      assertThat(ListedRows.page(json)).isEqualTo(streamed).isEqualTo(mapped(json));
    }
  }

  @Test
  void aListingThatBreaksOffIsNeverAShorterOne() {
    for (int i = 0; i < 10; i++) {
      byte[] json = listing();
      for (int length = 0; length < json.length; length++) {
        byte[] cut = Arrays.copyOf(json, length);
        assertThatThrownBy(() -> ListedRows.page(cut)).isInstanceOf(JacksonException.class);
      }
    }
  }

  @Test
  @Tag("slow")
  void aDamagedListingIsRefusedOrReadAsTheMapperReadsIt() {
    int accepted = 0;
    for (int i = 0; i < 5000; i++) {
      byte[] json = listing();
      json[random.nextInt(json.length)] =
          random.nextBoolean() ? SYNTAX[random.nextInt(SYNTAX.length)] : (byte) random.nextInt();
      List<ListedRow> rows;
      try {
        rows = ListedRows.page(json);
      } catch (JacksonException refused) {
        continue;
      }
      accepted++;
      assertThat(rows).as(new String(json, UTF_8)).isEqualTo(mapped(json));
    }
    assertThat(accepted).isBetween(500, 4500);
  }

  private static List<ListedRow> mapped(byte[] json) {
    JsonNode tree = Json.MAPPER.readTree(json);
    return List.of(Json.MAPPER.treeToValue(tree, ListedRow[].class));
  }

  private ByteArrayInputStream trickle(byte[] json) {
    return new ByteArrayInputStream(json) {
      @Override
      public synchronized int read(byte[] to, int at, int length) {
        return super.read(to, at, Math.min(length, 1 + random.nextInt(7)));
      }
    };
  }

  private byte[] listing() {
    ArrayNode rows = Json.MAPPER.createArrayNode();
    for (int left = random.nextInt(4); left > 0; left--) {
      fill(rows.addObject());
    }
    return (random.nextBoolean() ? Json.text(rows) : Json.indented(rows)).getBytes(UTF_8);
  }

  private void fill(ObjectNode row) {
    List<RecordComponent> fields = Arrays.asList(ListedRow.class.getRecordComponents());
    Collections.shuffle(fields, random);
    for (RecordComponent field : fields.subList(0, random.nextInt(fields.size() + 1))) {
      String name =
          field.getName().equals("item")
              ? "name"
              : CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_UNDERSCORE, field.getName());
      Type type = ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0];
      switch (type.getTypeName()) {
        case "java.lang.Long" -> row.put(name, random.nextLong() >> random.nextInt(64));
        case "java.lang.Integer" -> row.put(name, random.nextInt());
        case "java.lang.Boolean" -> row.put(name, random.nextBoolean());
        default -> row.put(name, text());
      }
      if (random.nextInt(8) == 0) {
        row.putArray("later" + text()).addNull().addObject().put("name", text()).put("bytes", 1);
      }
    }
    if (!row.has("subdir") && !row.has("name")) {
      row.put("name", text());
    }
  }

  private String text() {
    return random
        .ints(1 + random.nextInt(4), 0, PIECES.size())
        .mapToObj(PIECES::get)
        .collect(Collectors.joining());
  }
}
