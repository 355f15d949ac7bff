package org.martlet.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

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
    return Pattern.compile("(?m)^ *@[\\w.]*Tags?\\(\"?([^\")]*)")
        .matcher(text)
        .results()
        .map(tag -> tag.group(1))
        .toList();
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
  boolean has(String method) {
    return method.isEmpty() || text.contains(" void " + method + "(");
  }

  @Override
  public String toString() {
    return module + " " + name;
  }
}
