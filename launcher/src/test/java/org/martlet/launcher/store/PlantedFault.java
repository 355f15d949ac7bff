package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// A file of `src/test/resources/planted`, which takes one rule out of the product.
///
/// - Shape: `#` begins a comment, `@` the path of a source file, `-` a text that occurs once in it
///   if blanks are ignored, and `+` its replacement. `features` narrows the seeds, to save time.
record PlantedFault(Path file) {
  static List<PlantedFault> all() throws IOException {
    Pattern wanted = Pattern.compile(System.getProperty("store.faults", ""));
    try (Stream<Path> files = Files.walk(Path.of("src/test/resources/planted"))) {
      return files
          .filter(Files::isRegularFile)
          .sorted()
          .map(PlantedFault::new)
          .filter(fault -> wanted.matcher(fault.toString()).find())
          .toList();
    }
  }

  Optional<String> features() throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> line.startsWith("features "))
        .map(line -> line.split(" ")[1])
        .findFirst();
  }

  /// The changed sources, by their files.
  Map<Path, String> sources() throws IOException {
    Map<Path, String> sources = new HashMap<>();
    Path source = null;
    Matcher old = null;
    for (String line : Files.readAllLines(file)) {
      String mark = line.split(" ")[0];
      String text = line.substring(mark.length()).strip();
      switch (mark) {
        case "@" -> {
          source = Path.of("..", text);
          sources.putIfAbsent(source, Files.readString(source));
        }
        case "-" -> {
          old =
              Pattern.compile(
                      text.replace(" ", "")
                          .chars()
                          .mapToObj(one -> Pattern.quote(Character.toString(one)))
                          .collect(Collectors.joining("\\s*")))
                  .matcher(sources.get(source));
          assertThat(old.results().count())
              .as("%s: how often %s has %s", file, source, text)
              .isOne();
        }
        case "+" -> sources.put(source, old.replaceFirst(Matcher.quoteReplacement(text)));
        default -> assertThat(mark).as("a line of %s", file).isIn("#", "features", "");
      }
    }
    return sources;
  }

  /// @return a class path on which the changed classes come first
  String compileInto(Path directory) throws IOException {
    String classPath = System.getProperty("java.class.path");
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-parameters", "-cp", classPath, "-d", directory.toString()));
    for (var source : sources().entrySet()) {
      arguments.add(
          Files.writeString(directory.resolve(source.getKey().getFileName()), source.getValue())
              .toString());
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(code).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    return directory + File.pathSeparator + classPath;
  }

  @Override
  public String toString() {
    return file.getParent().getFileName() + "/" + file.getFileName();
  }
}
