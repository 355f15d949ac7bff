package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet keys list`.
@Command(
    name = "list",
    mixinStandardHelpOptions = true,
    description = "List access keys, without their secrets.",
    footer = {"", UserCommand.EXIT_CODES})
final class KeysListCommand extends LoginCommand {
  @Parameters(
      paramLabel = "WHOSE",
      arity = "0..1",
      description =
          "[ACCOUNT:]USER, or ACCOUNT for the keys of all its users if you are its admin; default:"
              + " your own keys, or all without a log-in.")
  private @Nullable String whose;

  @Option(names = "--json", description = "Print one JSON object per line, one for each key.")
  private boolean json;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("access key", "user", "created", "expires", "may", "for"));
    List<JsonNode> keys =
        whose == null
            ? api.keys(api.isCluster() ? "" : null)
            : new DefaultAccount(api).list(whose, api::keys);
    for (JsonNode key : keys) {
      if (json) {
        out.println(key);
      } else {
        rows.add(row(key));
      }
    }
    if (!json) {
      out.print(rows.size() == 1 ? "No access keys.\n" : new Sheet().table(rows).toString());
    }
  }

  private static List<String> row(JsonNode key) {
    return List.of(
        key.path("access_key_id").asString(""),
        key.path("user").asString(""),
        key.path("created").asString(""),
        key.path("expires").asString("never"),
        rights(key),
        key.path("description").asString(""));
  }

  private static String rights(JsonNode key) {
    if (key.path("ended").asBoolean(false)) {
      return "nothing";
    }
    if (key.path("disabled").asBoolean(false)) {
      return "nothing, disabled";
    }
    if (key.path("user_disabled").asBoolean(false)) {
      return "nothing, user disabled";
    }
    if (key.path("read_only").asBoolean(false)) {
      return key.has("policy") ? "read, by policy" : "read";
    }
    return key.has("policy") ? "by policy" : "all";
  }
}
