package org.martlet.proxyserver.swift.large;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.large.WantedPiece;

class ManifestParserTest {
  private static final String GOOD =
      "[{\"path\": \"/c/1\", \"etag\": \"ab\", \"size_bytes\": 5, \"range\": \"1-2\"},"
          + " {\"data\": \"eA==\"}]";

  private static AskedManifest parse(byte[] json) {
    return new ManifestParser(ObjectPath.object("a", "c", "self"), 3).parse(json);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static ApiException refusal(String json) {
    return catchThrowableOfType(ApiException.class, () -> parse(bytes(json)));
  }

  @Test
  void readsEveryKindOfEntry() {
    AskedManifest asked = parse(bytes(GOOD));
    assertThat(asked.names()).containsExactly("/c/1", "");
    assertThat(asked.pieces().getFirst())
        .isEqualTo(
            new WantedPiece.Segment(
                "c", "1", Optional.of("ab"), OptionalLong.of(5), Optional.of("1-2")));
    assertThat(((WantedPiece.Data) asked.pieces().getLast()).bytes()).containsExactly('x');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "5 | not a JSON object",
        "{\"a\": 1, \"b\": 2, \"path\": \"/c/1\"} | extraneous keys \"a\", \"b\"",
        "{\"path\": \"c\"} | path does not refer to an object",
        "{\"path\": \"/c/self\"} | manifest must not include itself",
        "{\"path\": \"/c/\\u0000\"} | path does not refer to an object",
        "{\"path\": \"/c/\\ud800\"} | path does not refer to an object",
        "{\"path\": \"/c/1\", \"etag\": 5} | \"etag\" must be a string or null",
        "{\"path\": \"/c/1\", \"size_bytes\": []} | invalid size_bytes",
        "{\"path\": \"/c/1\", \"range\": \"3-1\"} | invalid range",
        "{\"path\": \"/c/1\", \"range\": \"1-2,4-5\"} | multiple ranges",
        "{\"data\": \"eHh\"} | data must be valid base64",
        "{\"data\": \"\"} | too small",
      })
  void tellsWhatIsWrongWithAnEntry(String entry, String mistake) {
    ApiException refusal = refusal("[{\"path\": \"/c/1\"}, " + entry + "]");
    assertThat(refusal.status()).isEqualTo(400);
    assertThat(refusal.text()).startsWith("Index 1: ").contains(mistake);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nothing | 400 | Manifest must be valid JSON.",
        "[{\"path\": \"c/1\",}] | 400 | line 1, column 17, at /0/path: a value is missing",
        "[] [] | 400 | Manifest must be valid JSON.",
        "{\"path\": 1} | 400 | Manifest must be a list.",
        "[{\"data\": \"eA==\"}] | 400 | Inline data segments require",
        "[{\"path\":\"c/1\"},{\"path\":\"c/1\"},{\"path\":\"c/1\"},{\"path\":\"c/1\"}] | 413 | <="
            + " 3",
      })
  void tellsWhatIsWrongWithTheWhole(String json, int status, String text) {
    ApiException refusal = refusal(json);
    assertThat(refusal.status()).isEqualTo(status);
    assertThat(refusal.text()).contains(text);
  }

  @Test
  void damagedOnesAreReadOrRefused() {
    SplittableRandom random = new SplittableRandom(7);
    int refused = 0;
    for (int i = 0; i < 5000; i++) {
      byte[] json = bytes(GOOD);
      for (int j = random.nextInt(1, 4); j > 0; j--) {
        json[random.nextInt(json.length)] = (byte) random.nextInt(256);
      }
      try {
        assertThat(parse(json).pieces()).isNotNull();
      } catch (ApiException e) {
        refused++;
        assertThat(e.status()).isIn(400, 413);
      }
    }
    assertThat(refused).isPositive();
  }
}
