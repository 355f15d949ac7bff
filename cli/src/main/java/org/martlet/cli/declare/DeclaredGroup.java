package org.martlet.cli.declare;

import java.util.List;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.config.ConfigTable;

/// A table `[[group]]`. Groups need none to exist, and their members are in `[[user]]`.
record DeclaredGroup(int line, String account, String name, boolean disabled)
    implements Plan.Entry {
  static DeclaredGroup read(ConfigTable table) {
    String account = DeclaredAccount.name(table, "account");
    String name = table.requiredText("name");
    if (table.has("name")
        && (!name.matches("[^.\\p{Cc}]\\P{Cc}{0,127}")
            || name.startsWith(account + ":")
            || name.equals(account))) {
      table.problem(
          "name", "must be one line of up to 128 characters, and no user, account or role");
    }
    if (!table.has(Disabling.KEY)) {
      table.problem(Disabling.KEY, "is missing: set it to true or false");
    }
    return new DeclaredGroup(table.line(), account, name, table.bool(Disabling.KEY, false));
  }

  @Override
  public String subject() {
    return "group " + name + " of " + account;
  }

  @Override
  public void addTo(Plan plan) throws Refused {
    if (plan.account(account).isStorageName(name)) {
      throw new Refused(400, "such a group makes owners: disable its members");
    }
    List<String> now = plan.api().disabledGroups(account);
    if (now.contains(name) != disabled) {
      Disabling.add(
          plan, this, disabled, () -> plan.api().setGroupDisabled(account, name, disabled));
    }
    if (disabled && !hasMembers(plan)) {
      plan.warn(line, subject() + " is disabled, but no stored user is in it: check the name");
    }
  }

  private boolean hasMembers(Plan plan) throws Refused {
    return plan.planned(account).users().entrySet().stream()
            .anyMatch(
                user -> user.getKey().startsWith(account + ":") && user.getValue().contains(name))
        || plan.api().users(account).stream().anyMatch(user -> user.groups().contains(name));
  }
}
