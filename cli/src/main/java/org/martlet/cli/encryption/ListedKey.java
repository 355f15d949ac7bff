package org.martlet.cli.encryption;

import java.util.List;
import tools.jackson.databind.JsonNode;

/// What a proxy says about a scope key. A text that it does not know is empty.
record ListedKey(JsonNode fields) {
  static List<ListedKey> in(JsonNode page) {
    return page.path("keys").valueStream().map(ListedKey::new).toList();
  }

  private String text(String name) {
    return fields.path(name).asString("");
  }

  String id() {
    return text("id");
  }

  /// Empty for a key of the whole cluster.
  String account() {
    return text("account");
  }

  String scope() {
    return text("scope");
  }

  String master() {
    return text("master");
  }

  String version() {
    return text("version");
  }

  String problem() {
    return text("problem");
  }

  boolean isChanged() {
    return fields.path("changed").asBoolean(false);
  }

  boolean isErased() {
    return fields.path("erased").asBoolean(false);
  }

  boolean isWrapped() {
    return !master().isEmpty();
  }

  /// @param newest the versions by master key, as far as they are known
  boolean needsRewrap(JsonNode newest) {
    return isWrapped()
        && !(master().equals(text("wanted_master"))
            && newest.path(master()).asString(version()).equals(version()));
  }
}
