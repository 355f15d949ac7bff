package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.auth.federation.IdentityCheck.State;
import org.martlet.proxyserver.auth.federation.IdentityRequests;
import org.martlet.proxyserver.auth.federation.IdentityRequests.Checked;
import org.martlet.proxyserver.auth.federation.IdentityRequests.Question;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/// `martlet identity check`.
@Command(
    name = "check",
    mixinStandardHelpOptions = true,
    description = {
      "Test the identity providers of a running proxy, and show which account and rights a user or a token would get."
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
    Question question =
        new Question(
            Optional.ofNullable(user),
            Optional.ofNullable(role),
            Optional.ofNullable(password).map(file -> GivenFile.line("--password-file", file)),
            Optional.ofNullable(token).map(file -> GivenFile.line("--token-file", file)));
    JsonNode sent = api.callAsSent(IdentityRequests.CHECK, None.NONE, question);
    Checked answer = api.read(sent, Checked.class);
    if (json) {
      out.println(sent);
    } else {
      print(answer, out);
    }
    if (!answer.providers().stream().allMatch(State::works)) {
      throw new UserApi.Refused(503, "an identity provider does not work");
    }
    if (answer.refuses()) {
      throw new UserApi.Refused(
          403, "the " + (user == null ? "token" : "user") + " would be refused");
    }
  }

  private void print(Checked answer, PrintWriter out) {
    if (answer.providers().isEmpty()) {
      out.println(
          "no identity provider is configured: see [identity] and [keystone] in proxy-server.toml");
    }
    for (State provider : answer.providers()) {
      out.println(
          Sheet.shown(provider.name())
              + (provider.works() ? " works: " : " FAILS: ")
              + Sheet.shown(provider.detail()));
    }
    answer.warnings().forEach(warning -> err().println("warning: " + Sheet.shown(warning)));
    Json.MAPPER
        .<JsonNode>valueToTree(answer.identity().orElse(Map.of()))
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
