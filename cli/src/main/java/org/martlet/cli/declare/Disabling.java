package org.martlet.cli.declare;

import java.util.List;
import org.martlet.cli.declare.Plan.Phase;
import org.martlet.cli.declare.Plan.Step;

/// The steps that disable and enable users, keys and groups.
final class Disabling {
  /// In the file, in the proxy's lists, and in the difference.
  static final String KEY = "disabled";

  private Disabling() {}

  /// Disables before all that the file gives, and enables after all that it takes away.
  static void add(Plan plan, Plan.Entry entry, boolean disabled, Plan.Action action) {
    List<String> before = List.of(disabled ? "enabled" : KEY);
    List<String> after = List.of(disabled ? KEY : "enabled");
    plan.add(
        disabled ? Phase.RESTRICT : Phase.RELEASE,
        new Step(entry.subject(), KEY, entry.line(), before, after, action));
  }
}
