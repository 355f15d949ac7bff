package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// `martlet identity check`.
@Command(
    name = "check",
    mixinStandardHelpOptions = true,
    description = {
      "Try the identity providers of a running proxy, and show what a user or a token would become."
    },
    footer = {"", "martlet identity check --user ann", "", UserCommand.EXIT_CODES})
final class IdentityCheckCommand extends LoginCommand {
  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "A user of an LDAP directory, or ACCOUNT:USER.")
  private @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "Also try the user's password; - for standard input.")
  private @Nullable String password;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "A token of OpenID Connect, Keystone or Martlet; - for standard input.")
  private @Nullable String token;

  @Option(
      names = "--role",
      paramLabel = "NAME",
      description = "The role, as at the end of STS's RoleArn.")
  private @Nullable String role;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    ObjectNode question = UserApi.object().put("user", user).put("role", role);
    if (password != null) {
      question.put("password", GivenFile.line("--password-file", password));
    }
    if (token != null) {
      question.put("token", GivenFile.line("--token-file", token));
    }
    JsonNode answer = api.identity("check", question);
    if (json) {
      out.println(answer);
    } else {
      print(answer, out);
    }
    if (!answer.path("providers").valueStream().allMatch(IdentityCheckCommand::works)) {
      throw new UserApi.Refused(503, "an identity provider does not work");
    }
    if (answer.path("identity").has("refused")) {
      throw new UserApi.Refused(
          403, "the " + (user == null ? "token" : "user") + " would be refused");
    }
  }

  private static boolean works(JsonNode provider) {
    return provider.path("works").asBoolean(false);
  }

  private void print(JsonNode answer, PrintWriter out) {
    if (answer.path("providers").isEmpty()) {
      out.println(
          "no identity provider is configured: see [identity] and [keystone] in proxy-server.toml");
    }
    for (JsonNode provider : answer.path("providers")) {
      out.println(
          text(provider.path("name"))
              + (works(provider) ? " works: " : " FAILS: ")
              + text(provider.path("detail")));
    }
    answer.path("warnings").forEach(warning -> err().println("warning: " + text(warning)));
    answer
        .path("identity")
        .forEachEntry(
            (name, value) -> {
              if (value.isObject()) {
                value.forEachEntry(
                    (claim, values) ->
                        out.printf("%-9s %s = %s%n", "claim", Sheet.shown(claim), text(values)));
              } else {
                out.printf("%-9s %s%n", Sheet.shown(name), text(value));
              }
            });
  }

  private static String text(JsonNode value) {
    if (!value.isArray()) {
      return Sheet.shown(value.asString(""));
    }
    return value.isEmpty()
        ? "-"
        : value.valueStream().map(IdentityCheckCommand::text).collect(Collectors.joining("; "));
  }
}
