package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.List;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.auth.api.UserRequests;
import org.martlet.proxyserver.auth.api.UserRequests.UserDetails;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet users show`.
@Command(
    name = "show",
    mixinStandardHelpOptions = true,
    description = "Show a user's groups, policies and tags.",
    footer = {"", UserCommand.EXIT_CODES})
final class UsersShowCommand extends LoginCommand {
  @Parameters(paramLabel = "[ACCOUNT:]USER", description = "The user.")
  private String name = "";

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    var login = new UserRequests.Name(new DefaultAccount(api).login(name));
    JsonNode answer = api.callAsSent(UserRequests.GET, login, None.NONE);
    if (json) {
      out.println(answer);
      return;
    }
    UserDetails user = api.read(answer, UserDetails.class);
    List<List<String>> rows =
        List.of(
            List.of("user", user.user()),
            List.of("state", user.disabled() ? "disabled" : "enabled"),
            List.of("created", user.created().map(Words::date).orElse("in proxy-server.toml")),
            row("cluster groups", user.groups()),
            row("groups", user.memberOf()),
            row("policies", user.policies()),
            row("inline policies", user.inlinePolicies()),
            row("tags", user.tags().entrySet().stream().map(Object::toString).toList()));
    out.print(new Sheet().table(rows));
  }

  private static List<String> row(String label, List<String> values) {
    return List.of(label, values.isEmpty() ? "-" : String.join(", ", values));
  }
}
