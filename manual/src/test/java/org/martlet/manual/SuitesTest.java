package org.martlet.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Every test belongs to the gate or to a suite, and every feature has an end-to-end test.
class SuitesTest {
  private final List<TestSource> sources = TestSource.all();
  private final String suites = read(".ci/suites");
  private final String pom = read("pom.xml");

  SuitesTest() throws IOException {}

  @Test
  void everyTagIsRunAndEverySuiteHasTests() {
    List<String> withoutCommand = find("(?m)^\\[suite \"(.*)\"](?![^\\[]*command =)", suites);
    List<String> ofTheGate = List.of(find("<gate.tags>(.*)<", pom).getFirst().split(" \\| "));
    assertThat(ofTheGate).contains("none()");
    for (TestSource source : sources) {
      List<String> run = new ArrayList<>(withoutCommand);
      run.addAll(ofTheGate);
      if (source.module().equals("e2e")) {
        // Their runs leave the other modules out.
        run.addAll(List.of("gate", "chaos"));
      }
      assertThat(source.tags()).as("the tags of %s", source).isSubsetOf(run);
    }
    assertThat(sources).flatMap(TestSource::tags).containsAll(withoutCommand);
  }

  @Test
  void aPlainBuildRunsAnEndToEndTest() {
    String name = find("<test.integration>(.*)<", pom).getFirst();
    assertThat(sources)
        .filteredOn(source -> source.module().equals("e2e") && source.name().equals(name))
        .singleElement()
        .matches(source -> source.hasTests() && source.tags().isEmpty(), "has tests, and no tag");
  }

  @Test
  void aPlainBuildRunsNoSimulation() {
    assertThat(sources)
        .filteredOn(source -> source.name().endsWith("SimTest"))
        .allMatch(source -> !source.tags().isEmpty(), "has a tag, such as slow");
  }

  /// Methods inherit the tags of their class, so the gate would also run those of a suite.
  @Test
  void aSlowClassHasNoOtherTag() {
    assertThat(sources)
        .filteredOn(source -> source.text().contains("\n@Tag(\"slow\")"))
        .allMatch(source -> source.tags().stream().allMatch("slow"::equals), "has no other tag");
  }

  @Test
  void mavenFindsEveryClassWithTests() {
    assertThat(sources.stream().filter(source -> source.hasTests() && !runs(source)))
        .as("classes whose names end with neither Test nor IT")
        .isEmpty();
  }

  private boolean runs(TestSource source) {
    return source.isFoundByMaven()
        || sources.stream()
            .anyMatch(heir -> !heir.equals(source) && heir.inherits(source) && runs(heir));
  }

  @Test
  void everyPathThatASuiteGuardsExists() throws IOException {
    List<String> files =
        Checkout.files(".*").stream()
            .map(file -> Checkout.HOME.relativize(file).toString())
            .toList();
    for (String path : String.join(" ", find("(?m)^ *paths = (.*)", suites)).split(" ")) {
      Pattern pattern = Pattern.compile("^" + path.replace(".", "\\.").replace("*", ".*"));
      assertThat(files.stream().anyMatch(pattern.asPredicate())).as(path).isTrue();
    }
  }

  @Test
  void everyFeatureHasAnEndToEndTest() throws IOException {
    String features = read(".ci/features");
    assertThat(find("(?m)^(\\w\\S*) +\\S", features))
        .map(page -> Checkout.HOME.resolve("docs/" + page + ".md"))
        .as("the pages in .ci/features")
        .hasSameElementsAs(Checkout.files("docs/(use|run)/.*\\.md"));
    String scripts = read(".ci/run") + suites;
    assertThat(find("(?m)^\\w\\S* +(\\w.*)", features))
        .allMatch(test -> test.contains("/") ? scripts.contains(test) : exists(test), "is run");
  }

  private boolean exists(String test) {
    String[] names = (test + ".").split("\\.", -1);
    return sources.stream()
        .filter(source -> source.name().equals(names[0]))
        .anyMatch(source -> source.has(names[1]));
  }

  private static List<String> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
  }

  private static String read(String file) throws IOException {
    return Files.readString(Checkout.HOME.resolve(file));
  }
}
