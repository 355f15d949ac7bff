package org.martlet.launcher.notices;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.net.URL;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.json.Json;
import org.martlet.control.operator.UserMistake;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The CycloneDX document that Maven has put into the launcher's jar.
final class BillOfMaterials {
  private static final Pattern CLASSIFIER = Pattern.compile("classifier=([\\w-]+)");
  private static final String PREACT_VERSION = "third-party/preact/VERSION";

  /// @param jar the name of its file
  /// @param licences SPDX identifiers, or else the names in its POM
  record Library(String group, String jar, List<String> licences, String website) {}

  private final ObjectNode document;

  BillOfMaterials(ObjectNode document) {
    this.document = document;
  }

  static BillOfMaterials ofThisBuild() throws IOException {
    URL json = BillOfMaterials.class.getResource("bom.json");
    if (json == null) {
      throw new UserMistake(
          "this build has no bill of materials, since Maven makes none in its offline mode;"
              + " build Martlet again without --offline");
    }
    return new BillOfMaterials(Json.MAPPER.readTree(Resources.toByteArray(json)).asObject());
  }

  /// All jars but the launcher's.
  List<Library> libraries() {
    return document.path("components").valueStream().map(BillOfMaterials::library).toList();
  }

  private static Library library(JsonNode component) {
    Matcher classifier = CLASSIFIER.matcher(component.path("purl").asString());
    return new Library(
        component.path("group").asString(),
        "%s-%s%s.jar"
            .formatted(
                component.path("name").asString(),
                component.path("version").asString(),
                classifier.find() ? "-" + classifier.group(1) : ""),
        component.path("licenses").valueStream().map(BillOfMaterials::licence).toList(),
        component
            .path("externalReferences")
            .valueStream()
            .filter(reference -> reference.path("type").asString().equals("website"))
            .map(reference -> reference.path("url").asString())
            .findFirst()
            .orElse(""));
  }

  private static String licence(JsonNode choice) {
    JsonNode licence = choice.path("license");
    return licence
        .path("id")
        .asString(licence.path("name").asString(choice.path("expression").asString("")));
  }

  /// The document with the components of which Maven knows nothing: the copy of Preact in the
  /// console's jar, and the Java runtime of this vendor and version.
  String complete(String vendor, String version) throws IOException {
    ObjectNode whole = document.deepCopy();
    ArrayNode components = whole.withArrayProperty("components");
    String preact = Resources.toString(Resources.getResource(PREACT_VERSION), UTF_8).strip();
    components
        .addObject()
        .put("type", "library")
        .put("bom-ref", "preact")
        .put("name", "preact")
        .put("version", preact)
        .put("purl", "pkg:npm/preact@" + preact)
        .putArray("licenses")
        .addObject()
        .put("expression", "MIT");
    components
        .addObject()
        .put("type", "platform")
        .put("bom-ref", "java-runtime")
        .put("publisher", vendor)
        .put("name", "openjdk")
        .put("version", version)
        .put("purl", "pkg:generic/openjdk@" + version.replace("+", "%2B"))
        .putArray("licenses")
        .addObject()
        .put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
    return Json.indented(whole) + "\n";
  }
}
