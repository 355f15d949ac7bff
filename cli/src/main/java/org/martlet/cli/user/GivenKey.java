package org.martlet.cli.user;

import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The log-in key of a user. The operator can choose it, but not as an argument, because everybody
/// on a machine can see those.
final class GivenKey {
  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description =
          "A file with the key, in one line; - for standard input. Default: Martlet makes a key, and"
              + " shows it this once.")
  private @Nullable String file;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  void addTo(ObjectNode wanted) {
    if (file != null) {
      wanted.put("key", GivenFile.line("--key-file", file));
    }
  }

  boolean isJson() {
    return json;
  }

  /// Prints what the server answered.
  ///
  /// @param done what has happened to the user
  void print(JsonNode user, String done, PrintWriter out) {
    String key = user.path("key").asString("");
    if (json) {
      out.println(user);
    } else if (key.isEmpty()) {
      out.println(Sheet.shown(user.path("user").asString("")) + " " + done);
    } else {
      out.println(
          Sheet.shown(user.path("user").asString(""))
              + " "
              + done
              + "; the key is shown only this once:");
      out.println(Sheet.shown(key));
    }
  }
}
