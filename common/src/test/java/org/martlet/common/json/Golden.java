package org.martlet.common.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;

/// The bytes that a release has written of a message: `golden/messages/NAME.json` of the module.
public final class Golden {
  private Golden() {}

  /// Without the line end of the file.
  public static String text(String name) {
    try {
      return Resources.toString(Resources.getResource("golden/messages/" + name + ".json"), UTF_8)
          .stripTrailing();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Reads a message, and asserts that it is written with the same bytes.
  public static <T> T roundTrip(String name, Class<T> type) {
    T message = Json.read(text(name).getBytes(UTF_8), type);
    assertThat(Json.text(message)).as(name).isEqualTo(text(name));
    return message;
  }
}
