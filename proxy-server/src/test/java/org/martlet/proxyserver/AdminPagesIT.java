package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Json;
import org.martlet.proxyserver.front.ApiCode;
import tools.jackson.databind.JsonNode;

/// The OpenAPI file and the reference of the admin API are generated from a proxy's table.
class AdminPagesIT {
  private static final Path FILE = Path.of("../docs/reference/openapi.json");
  private static final Path PAGE = Path.of("../docs/reference/admin-api.md");
  private static final String MARK = "<!-- AdminPagesIT generates the rest. -->\n";

  @Test
  void theFileAndThePageDescribeWhatAProxyServes() throws Exception {
    try (ProxyFixture proxy = new ProxyFixture("")) {
      JsonNode document = DescribedOperation.documentOf(proxy);
      String head = Files.readString(PAGE).split(MARK, 2)[0];
      compare(FILE, Json.indented(document) + "\n");
      compare(PAGE, head + MARK + codes() + operations(document));
    }
  }

  private static void compare(Path file, String expected) throws IOException {
    if (Boolean.getBoolean("manual.write")) {
      Files.writeString(file, expected);
    }
    assertThat(file).as("run this test with -Dmanual.write=true to write it").hasContent(expected);
  }

  private static String codes() {
    return Stream.of(ApiCode.values())
        .map(code -> "| `%s` | %s | %s |\n".formatted(code.text(), code.status(), code.meaning()))
        .collect(
            Collectors.joining(
                "", "\n| Code | Usual status | Meaning |\n| --- | --- | --- |\n", ""));
  }

  private static String operations(JsonNode document) {
    Map<String, String> parts = new TreeMap<>();
    for (DescribedOperation one : DescribedOperation.in(document)) {
      parts.merge(one.about().at("/tags/0").asString(), entry(one), String::concat);
    }
    StringBuilder text =
        new StringBuilder("\n## Operations\n\nBold parameters and fields are required.\n");
    parts.forEach((part, entries) -> text.append("\n### " + part + "\n\n" + entries));
    return text.toString();
  }

  private static String entry(DescribedOperation one) {
    String audit = one.text("x-martlet-audit");
    List<String> lines = new ArrayList<>();
    lines.add(
        "- `%s`%s: %s"
            .formatted(one, one.about().has("x-martlet-lenient") ? " †" : "", one.text("summary")));
    lines.add(
        "  - " + one.text("description") + (audit.isEmpty() ? "" : " Audited as `" + audit + "`."));
    if (!one.query().isEmpty()) {
      lines.add(
          "  - Query: "
              + one.query().stream()
                  .map(it -> name(it.path("name").asString(), it.has("required")))
                  .collect(Collectors.joining(", ")));
    }
    if (!one.request().isMissingNode()) {
      lines.add(
          "  - Body: "
              + fields(
                  one.request(),
                  one.request().path("required").valueStream().map(JsonNode::asString).toList()));
    }
    String statuses =
        String.join(" or ", one.about().path("responses").propertyNames())
            .replace(" or default", "");
    lines.add(
        "  - Response "
            + statuses
            + (one.response().isMissingNode() ? "" : ": " + fields(one.response(), List.of())));
    return lines.stream()
        .map(line -> line.replaceAll("\\G(?=.{141})(.{1,140}) ", "$1\n    ") + "\n")
        .collect(Collectors.joining());
  }

  private static String fields(JsonNode schema, List<String> required) {
    return schema.has("properties")
        ? schema.path("properties").propertyNames().stream()
            .map(field -> name(field, required.contains(field)))
            .collect(Collectors.joining(", "))
        : "a document";
  }

  private static String name(String name, boolean isRequired) {
    return (isRequired ? "**`%s`**" : "`%s`").formatted(name);
  }
}
