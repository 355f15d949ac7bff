package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.auth.api.UserRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet users set-groups`.
@Command(
    name = "set-groups",
    mixinStandardHelpOptions = true,
    description = "Put a user into these cluster groups, and take the user out of all others.",
    footer = {"", UserCommand.EXIT_CODES})
final class UsersSetGroupsCommand extends LoginCommand {
  @Parameters(index = "0", paramLabel = "[ACCOUNT:]USER", description = "The user.")
  private String name = "";

  @Parameters(
      index = "1..*",
      paramLabel = "GROUP",
      description = "All cluster groups of the user from now on; none if you name none.")
  private List<String> groups = new ArrayList<>();

  @Option(
      names = "--keep-access-keys",
      description = "The user's access keys get the rights of new groups, too.")
  private boolean keepAccessKeys;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    String user = new DefaultAccount(api).login(name);
    warnOf(groups);
    UserRequests.User changed = api.changeGroups(user, groups, keepAccessKeys);
    String now = String.join(" ", changed.groups());
    String staying = String.join(" ", changed.memberOf());
    String none = staying.isEmpty() ? " is in no group" : " is in no cluster group";
    out.println(Sheet.shown(user) + (now.isEmpty() ? none : " is in " + Sheet.shown(now)));
    if (!staying.isEmpty()) {
      out.println(
          Sheet.shown(
              "%s stays in the account's groups %s: to end that, use martlet groups drop GROUP %s"
                  .formatted(user, staying, user)));
    }
  }
}
