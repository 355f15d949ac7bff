package org.martlet.cli.declare;

import java.util.List;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.config.ConfigTable;
import org.martlet.proxyserver.auth.TempAuthUser;

/// A table `[[account]]`. Accounts need none to exist.
record DeclaredAccount(int line, String name, List<Setting> settings) implements Plan.Entry {
  static DeclaredAccount read(ConfigTable table) {
    return new DeclaredAccount(
        table.line(), name(table, "name"), HeaderSettings.quotas(table, "X-Account-Quota-"));
  }

  /// Reads the name of an account.
  static String name(ConfigTable table, String key) {
    String name = table.requiredText(key);
    if (table.has(key) && !TempAuthUser.isAccount(name)) {
      table.problem(key, "must be what stands before the colon in the names of its users");
    }
    return name;
  }

  /// Nothing else would show that the name of an account is mistyped.
  static void warnIfUnused(Plan plan, int line, String account) throws Refused {
    if (!plan.file().hasUserOf(account) && plan.api().users(account).isEmpty()) {
      plan.warn(line, "neither the file nor `martlet users list` has a user of account " + account);
    }
  }

  @Override
  public String subject() {
    return "account " + name;
  }

  @Override
  public void addTo(Plan plan) throws Refused {
    Setting.Target target = Setting.Target.find(subject(), plan.account(name), "");
    int before = plan.steps().size();
    for (Setting setting : settings) {
      setting.step(plan, target).ifPresent(plan::add);
    }
    if (plan.steps().size() > before) {
      warnIfUnused(plan, line, name);
    }
  }
}
