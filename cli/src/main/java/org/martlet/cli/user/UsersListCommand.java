package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.proxyserver.auth.api.UserRequests.User;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet users list`.
@Command(
    name = "list",
    mixinStandardHelpOptions = true,
    description = "List users with their groups.",
    footer = {"", UserCommand.EXIT_CODES})
final class UsersListCommand extends LoginCommand {
  @Parameters(
      paramLabel = "WHOSE",
      arity = "0..1",
      description = "[ACCOUNT:]USER, or ACCOUNT for all its users; default: all users.")
  private @Nullable String whose;

  @Option(names = "--json", description = "Print one JSON object per line, one for each user.")
  private boolean json;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("user", "groups", "created", "password since", "can log in"));
    for (JsonNode user :
        whose == null
            ? api.usersAsSent(null)
            : new DefaultAccount(api).list(whose, api::usersAsSent)) {
      if (json) {
        out.println(user);
      } else {
        rows.add(row(api.read(user, User.class)));
      }
    }
    if (!json) {
      out.print(rows.size() == 1 ? "No users.\n" : new Sheet().table(rows).toString());
    }
  }

  private static List<String> row(User user) {
    return List.of(
        user.user(),
        Stream.concat(user.groups().stream(), user.memberOf().stream())
            .distinct()
            .collect(Collectors.joining(" ")),
        Words.date(user.created()),
        Words.date(user.keyCreated()),
        canLogIn(user));
  }

  private static String canLogIn(User user) {
    if (!user.valid().orElse(false)) {
      return "no";
    }
    return user.disabled() ? "no, disabled" : "yes";
  }
}
