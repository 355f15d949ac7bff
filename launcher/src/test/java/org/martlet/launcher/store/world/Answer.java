package org.martlet.launcher.store.world;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A response.
///
/// @param status [#BROKEN] if none came, or not all of it
/// @param headers by their names in lower case
public record Answer(int status, Map<String, String> headers, byte[] body) {
  public static final int BROKEN = 599;

  public boolean isSuccess() {
    return status / 100 == 2;
  }

  public boolean isFailure() {
    return status >= 500;
  }

  public Answer withStatus(int other) {
    return new Answer(other, headers, body);
  }

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  public Optional<String> versionId() {
    return header("x-amz-version-id").or(() -> header("x-object-version-id"));
  }

  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  public JsonNode json() {
    return JsonMapper.shared().readTree(body);
  }

  /// The contents of the elements of XML whose names fit a pattern.
  public static List<String> elements(String xml, String names) {
    return Pattern.compile("<(" + names + ")>(.*?)</\\1>")
        .matcher(xml)
        .results()
        .map(found -> found.group(2))
        .toList();
  }

  public static String element(String xml, String name) {
    return elements(xml, name).stream().findFirst().orElse("");
  }

  @Override
  public String toString() {
    String start =
        new String(body, 0, Math.min(body.length, 600), StandardCharsets.UTF_8)
            .replaceAll("(?s)\0.*|<\\?xml.*?>|\n", "");
    return status + " " + versionId().orElse("") + " " + start;
  }
}
