package org.martlet.launcher.notices;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.json.Json;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.notices.BillOfMaterials.Library;
import tools.jackson.databind.JsonNode;

class NoticesTest {
  @TempDir Path jars;

  @Test
  void everyTextStandsOnceUnderAllItsJars() throws IOException {
    List<Library> libraries =
        List.of(
            library("some", "a-1.jar", "MIT", "META-INF/LICENSE.txt", "x/Notice.class"),
            library("some", "b-1.jar", "MIT", "META-INF/LICENSE.txt", "META-INF/Parser-NOTICE"),
            library("some", "c-1.jar", "Apache-2.0", "x/Y.class"),
            library("net.razorvine", "d-1.jar", "MIT", "x/Y.class"));
    assertThat(Notices.text(libraries, jars))
        .containsOnlyOnce("text of META-INF/LICENSE.txt")
        .contains("=\na-1.jar\nb-1.jar\n=", "text of META-INF/Parser-NOTICE", "Irmen de Jong")
        .contains("c-1.jar: Apache-2.0\n")
        .doesNotContain("text of x/");
  }

  @Test
  void aLicenceWithoutItsTextIsRefused() throws IOException {
    List<Library> libraries = List.of(library("some", "a-1.jar", "MIT", "x/Y.class"));
    assertThatThrownBy(() -> Notices.text(libraries, jars))
        .isInstanceOf(UserMistake.class)
        .hasMessageContainingAll("a-1.jar", "add some.txt");
  }

  @Test
  void aJarOfAnEarlierBuildIsRefused() throws IOException {
    library("some", "a-1.jar", "Apache-2.0", "x/Y.class");
    List<Library> libraries = List.of(library("some", "a-2.jar", "Apache-2.0", "x/Y.class"));
    assertThatThrownBy(() -> Notices.text(libraries, jars))
        .isInstanceOf(UserMistake.class)
        .hasMessageEndingWith("remove them: a-1.jar");
  }

  @Test
  void theBillNamesTheCopyOfPreactAsAdvisoriesDo() throws IOException {
    JsonNode tools = Json.MAPPER.readTree(Path.of("../console/package.json"));
    String bill = new BillOfMaterials(Json.MAPPER.createObjectNode()).complete("some", "25");
    assertThat(Json.MAPPER.readTree(bill).findValuesAsString("purl"))
        .contains("pkg:npm/preact@" + tools.at("/devDependencies/preact").asString());
  }

  private Library library(String group, String jar, String licence, String... entries)
      throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(jars.resolve(jar)))) {
      for (String entry : entries) {
        zip.putNextEntry(new ZipEntry(entry));
        zip.write(("text of " + entry).getBytes(UTF_8));
      }
    }
    return new Library(group, jar, List.of(licence), "");
  }
}
