package org.martlet.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackendHeadersTest {
  /// A string with the name of a field. The prefix alone may stand elsewhere.
  private static final Pattern NAME =
      Pattern.compile("(?!\\s*//).*\"[^\"]*X-Backend-\\w.*", Pattern.CASE_INSENSITIVE);

  @Test
  void noOtherClassSpellsTheNameOfAField() throws IOException {
    List<String> spelled = new ArrayList<>();
    for (Path file : sources()) {
      for (String line : Files.readAllLines(file)) {
        if (NAME.matcher(line).matches()) {
          spelled.add(file.getFileName() + ": " + line.strip());
        }
      }
    }
    assertThat(spelled)
        .isNotEmpty()
        .as("use the constants of BackendHeaders, or add one there")
        .allMatch(line -> line.startsWith("BackendHeaders.java: "));
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(Path.of(".."))) {
      for (Path folder : modules.map(module -> module.resolve("src/main/java")).toList()) {
        if (Files.isDirectory(folder)) {
          try (Stream<Path> files = Files.walk(folder)) {
            files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
          }
        }
      }
    }
    return sources;
  }
}
