package org.martlet.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Holds the code to the order that ARCHITECTURE.md describes.
class StructureTest {
  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*//.*$");
  private static final Pattern CLASS = Pattern.compile("(org\\.martlet(?:\\.[a-z0-9]+)+)\\.[A-Z]");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+) \\| `([a-z-]+)` \\|");
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern ARTIFACT = Pattern.compile("<artifactId>martlet-(.*)</artifactId>");
  private static final Set<String> BESIDE_THE_PRODUCT = Set.of("manual", "e2e", "bench");

  private static String read(String file) throws IOException {
    return Files.readString(Checkout.HOME.resolve(file));
  }

  private static List<String> all(Pattern pattern, String file) throws IOException {
    return pattern.matcher(read(file)).results().map(found -> found.group(1)).toList();
  }

  private static List<String> product() throws IOException {
    return all(MODULE, "pom.xml").stream().filter(m -> !BESIDE_THE_PRODUCT.contains(m)).toList();
  }

  @Test
  void aModuleUsesOnlyLowerLayersOfTheTable() throws IOException {
    Map<String, Integer> layers = new TreeMap<>();
    ROW.matcher(read("ARCHITECTURE.md"))
        .results()
        .forEach(row -> layers.put(row.group(2), Integer.valueOf(row.group(1))));

    assertThat(layers.keySet()).containsExactlyInAnyOrderElementsOf(product());
    for (String module : product()) {
      assertThat(all(ARTIFACT, module + "/pom.xml"))
          .filteredOn(used -> !used.equals("parent") && !used.equals(module))
          .as("what %s uses", module)
          .allMatch(used -> layers.get(used) < layers.get(module));
    }
  }

  @Test
  void theImageIsBuiltFromEveryModule() throws IOException {
    String dockerfile = read("docker/Dockerfile");

    assertThat(all(MODULE, "pom.xml")).allMatch(m -> dockerfile.contains("COPY " + m + "/pom.xml"));
    assertThat(product()).allMatch(module -> dockerfile.contains("COPY " + module + "/src"));
  }

  @Test
  void noPackagesOfTheProductFormACycle() throws IOException {
    Map<String, Set<String>> uses = new TreeMap<>();
    for (Path file : Checkout.files("[^/]+/src/main/java/.*\\.java")) {
      String own = file.getParent().toString().replaceAll(".*/main/java/", "").replace('/', '.');
      CLASS
          .matcher(COMMENT.matcher(Files.readString(file)).replaceAll(""))
          .results()
          .map(found -> found.group(1))
          .filter(other -> !other.equals(own))
          .forEach(uses.computeIfAbsent(own, any -> new TreeSet<>())::add);
    }
    assertThat(uses).hasSizeGreaterThan(100);
    assertThat(cycles(uses)).as("move what two packages share below both").isEmpty();
  }

  @Test
  void aCycleIsNamedByItsPackages() {
    assertThat(cycles(Map.of("a", Set.of("b"), "b", Set.of("c"), "c", Set.of("b", "d"))))
        .containsExactly("b > c > b");
  }

  private static List<String> cycles(Map<String, Set<String>> uses) {
    List<String> found = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    new TreeSet<>(uses.keySet()).forEach(name -> visit(name, uses, List.of(), seen, found));
    return found;
  }

  private static void visit(
      String name,
      Map<String, Set<String>> uses,
      List<String> above,
      Set<String> seen,
      List<String> found) {
    List<String> path = new ArrayList<>(above);
    path.add(name);
    if (above.contains(name)) {
      found.add(String.join(" > ", path.subList(above.indexOf(name), path.size())));
    } else if (seen.add(name)) {
      uses.getOrDefault(name, Set.of()).forEach(next -> visit(next, uses, path, seen, found));
    }
  }
}
