package org.martlet.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Java file of the tests, as the formatter leaves it.
record TestSource(String module, String name, String text) {
  static List<TestSource> all() throws IOException {
    List<TestSource> all = new ArrayList<>();
    for (Path file : Checkout.files("[^/]+/src/test/java/.*\\.java")) {
      String name = file.getFileName().toString().replace(".java", "");
      all.add(
          new TestSource(
              Checkout.HOME.relativize(file).getName(0).toString(), name, Files.readString(file)));
    }
    return all;
  }

  /// Those of the class and of its methods.
  List<String> tags() {
    return tags(text, " *").toList();
  }

  boolean hasTests() {
    return Pattern.compile("(?m)^ *@(\\w*Test|TestFactory|Property|Example)\\b")
        .matcher(text)
        .find();
  }

  boolean isFoundByMaven() {
    return name.matches(".*(Test|IT)");
  }

  boolean inherits(TestSource parent) {
    return text.contains(parent.name)
        && Pattern.compile("(extends|implements) [^{]*\\b" + parent.name + "\\b")
            .matcher(text)
            .find();
  }

  /// @param method empty for the class
  boolean isInTheGate(String method) {
    int at = method.isEmpty() ? 0 : text.indexOf(" void " + method + "(");
    if (at < 0) {
      return false;
    }
    String annotations = text.substring(text.lastIndexOf("\n\n", at) + 1, at);
    List<String> tags = Stream.concat(tags(text, ""), tags(annotations, " *")).toList();
    return tags.isEmpty() || tags.contains("short") || tags.contains("gate");
  }

  private static Stream<String> tags(String text, String indentation) {
    return Pattern.compile("(?m)^" + indentation + "@[\\w.]*Tags?\\(\"?([^\")]*)")
        .matcher(text)
        .results()
        .map(tag -> tag.group(1));
  }

  @Override
  public String toString() {
    return module + " " + name;
  }
}
