package org.martlet.cli.user;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.CommandGroup;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.auth.api.GroupRequests;
import org.martlet.proxyserver.auth.api.UserRequests.User;
import org.martlet.storageservice.rights.OwnUsers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet groups`.
@Command(
    name = "groups",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Manage the groups of an account.",
      "They count only in that account. 'martlet users set-groups' gives cluster groups, which count in all."
    },
    subcommands = {
      GroupsCommand.ListCommand.class,
      GroupsCommand.Create.class,
      GroupsCommand.Add.class,
      GroupsCommand.Drop.class,
      GroupsCommand.Remove.class,
      GroupsCommand.Disable.class,
      GroupsCommand.Enable.class
    })
public final class GroupsCommand extends CommandGroup {
  /// A command about the groups of one account.
  abstract static class OfAccount extends LoginCommand {
    @Option(
        names = "--account",
        paramLabel = "ACCOUNT",
        description = "The account of the members; default: your own, or the only one.")
    private @Nullable String account;

    final String account(UserApi api) throws UserApi.Refused {
      return new DefaultAccount(api).or(account);
    }

    final String accountOf(UserApi api, String user) throws UserApi.Refused {
      return account == null && user.contains(":") ? OwnUsers.tenantOf(user) : account(api);
    }

    /// The members of each group, also of those that make owners and operators.
    static Map<String, List<String>> members(UserApi api, String account) throws UserApi.Refused {
      Map<String, List<String>> members = new TreeMap<>();
      for (User user : api.users(account)) {
        for (String group : user.groups()) {
          members.computeIfAbsent(group, first -> new ArrayList<>()).add(user.user());
        }
      }
      api.groups(account).forEach(group -> members.put(group.group(), group.members()));
      return members;
    }
  }

  /// `martlet groups list`.
  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "List the groups with their members.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class ListCommand extends OfAccount {
    @Option(names = "--json", description = "Print one JSON object per line, one for each group.")
    private boolean json;

    record Line(
        String group,
        boolean disabled,
        List<String> members,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean locksOut) {}

    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      String account = account(api);
      Set<String> disabled = Set.copyOf(api.disabledGroups(account));
      Map<String, List<String>> members = members(api, account);
      disabled.forEach(group -> members.putIfAbsent(group, List.of()));
      List<String> locking =
          disabled.isEmpty()
              ? List.of()
              : api.groups(account).stream()
                  .filter(GroupRequests.Group::locksOut)
                  .map(GroupRequests.Group::group)
                  .toList();
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("group", "state", "members"));
      members.forEach(
          (group, users) -> {
            boolean isDisabled = disabled.contains(group);
            String off = locking.contains(group) ? "disabled, members locked out" : "disabled";
            rows.add(List.of(group, isDisabled ? off : "enabled", String.join(" ", users)));
            if (json) {
              out.println(Json.text(new Line(group, isDisabled, users, locking.contains(group))));
            }
          });
      if (!json) {
        out.print(members.isEmpty() ? "No groups.\n" : new Sheet().table(rows).toString());
      }
    }
  }

  /// A command that creates or removes groups.
  abstract static class OfGroups extends OfAccount {
    @Parameters(paramLabel = "GROUP", arity = "1..*", description = "The groups.")
    private List<String> groups = new ArrayList<>();

    final void each(
        UserApi api,
        Operation<GroupRequests.Name, None, ?> operation,
        String outcome,
        PrintWriter out)
        throws UserApi.Refused {
      String account = account(api);
      for (String group : groups) {
        api.call(operation, new GroupRequests.Name(group, Optional.of(account)));
        out.println(Sheet.shown(group + outcome + account));
      }
    }
  }

  /// `martlet groups create`.
  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = "Create groups without members.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class Create extends OfGroups {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      each(api, GroupRequests.CREATE, " is created in ", out);
    }
  }

  /// `martlet groups remove`.
  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description =
          "Remove groups that have no members, with their attachments and inline policies.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class Remove extends OfGroups {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      each(api, GroupRequests.DELETE, " is removed from ", out);
    }
  }

  /// A command that changes the members of a group.
  abstract static class OfMembers extends OfAccount {
    @Parameters(index = "0", paramLabel = "GROUP", description = "The group.")
    private String group = "";

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "[ACCOUNT:]USER",
        description = "Users of the account.")
    private List<String> users = new ArrayList<>();

    final void each(
        UserApi api,
        Operation<GroupRequests.Member, None, None> operation,
        String outcome,
        PrintWriter out)
        throws UserApi.Refused {
      String account = accountOf(api, users.getFirst());
      for (String user : users) {
        String login = user.contains(":") ? user : account + ":" + user;
        api.call(operation, new GroupRequests.Member(group, login, Optional.of(account)));
        out.println(Sheet.shown(login + outcome + group));
      }
    }
  }

  /// `martlet groups add`.
  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description = "Add users to a group, and create it if it is missing.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class Add extends OfMembers {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      each(api, GroupRequests.ADD, " is in ", out);
    }
  }

  /// `martlet groups drop`.
  @Command(
      name = "drop",
      mixinStandardHelpOptions = true,
      description = "Take users out of a group.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class Drop extends OfMembers {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      each(api, GroupRequests.DROP, " is not in ", out);
    }
  }

  /// A command that disables or enables groups.
  abstract static class Switch extends OfAccount {
    @Parameters(paramLabel = "GROUP", arity = "1..*", description = "The groups.")
    private List<String> groups = new ArrayList<>();

    final void set(UserApi api, boolean disabled, PrintWriter out) throws UserApi.Refused {
      String account = account(api);
      Set<String> known = new HashSet<>(members(api, account).keySet());
      known.addAll(api.disabledGroups(account));
      for (String group : groups) {
        api.setGroupDisabled(account, group, disabled);
        if (!known.contains(group)) {
          warn(
              group, List.of("no stored user of " + account + " is in this group: check the name"));
        }
        out.println(
            Sheet.shown(group + (disabled ? " is disabled in " : " is enabled in ") + account));
      }
    }
  }

  /// `martlet groups disable`.
  @Command(
      name = "disable",
      mixinStandardHelpOptions = true,
      description = {
        "Disable groups until you enable them.",
        "At once, their members lose what ACLs and policies grant to these groups. What policies deny to them stays denied."
      },
      footer = {"", UserCommand.EXIT_CODES})
  static final class Disable extends Switch {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      set(api, true, out);
    }
  }

  /// `martlet groups enable`.
  @Command(
      name = "enable",
      mixinStandardHelpOptions = true,
      description = "Enable groups that are disabled.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class Enable extends Switch {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      set(api, false, out);
    }
  }
}
