package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.proxyserver.auth.api.KeyRequests.Listed;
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
          "[ACCOUNT:]USER, or ACCOUNT for the keys of all its users if you are an owner; default:"
              + " your own keys, or all keys if you have not logged in.")
  private @Nullable String whose;

  @Option(names = "--json", description = "Print one JSON object per line, one for each key.")
  private boolean json;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("access key", "user", "created", "expires", "may", "for"));
    List<JsonNode> keys =
        whose == null
            ? api.keysAsSent(api.isCluster() ? "" : null)
            : new DefaultAccount(api).list(whose, api::keysAsSent);
    for (JsonNode key : keys) {
      if (json) {
        out.println(key);
      } else {
        rows.add(row(api.read(key, Listed.class)));
      }
    }
    if (!json) {
      out.print(rows.size() == 1 ? "No access keys.\n" : new Sheet().table(rows).toString());
    }
  }

  private static List<String> row(Listed listed) {
    KeyInfo key = listed.key();
    return List.of(
        key.accessKeyId(),
        key.user(),
        Words.date(key.created()),
        key.expires().map(Words::date).orElse("never"),
        rights(listed),
        key.description());
  }

  private static String rights(Listed listed) {
    KeyInfo key = listed.key();
    if (listed.unreadable()) {
      return "nothing, no sealing key opens it";
    }
    if (listed.ended()) {
      return "nothing";
    }
    if (key.disabled()) {
      return "nothing, disabled";
    }
    if (listed.userDisabled()) {
      return "nothing, user disabled";
    }
    if (key.admin()) {
      return "as its user, admin key";
    }
    if (key.readOnly()) {
      return key.policy().isPresent() ? "read, by policy" : "read";
    }
    return key.policy().isPresent() ? "by policy" : "as its user";
  }
}
