package org.martlet.cli.declare;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.common.config.ConfigTable;
import org.martlet.proxyserver.auth.GroupNames;

/// What a table `[[user]]` says about groups.
///
/// @param isOwner empty counts as false, so that deleting the line takes the right away
/// @param groups further ones; empty to leave them as they are, since a `Deny` may be theirs
record Membership(Optional<Boolean> isOwner, boolean isOperator, Optional<List<String>> groups) {
  static final String OWNER = ".admin";
  private static final String OPERATOR = ".reseller_admin";

  /// These only give rights.
  private static final List<String> ROLES = List.of(OWNER, OPERATOR, ".reseller_reader");

  static Membership read(ConfigTable table) {
    Optional<List<String>> groups = Checks.names(table, "groups");
    GroupNames.doubts(groups.orElse(List.of())).forEach(doubt -> table.warn("groups", doubt));
    return new Membership(Checks.flag(table, "owner"), table.bool("operator", false), groups);
  }

  /// All groups, sorted, of a user who has these now.
  List<String> after(List<String> present) {
    Set<String> all = new TreeSet<>(groups.orElseGet(() -> kept(present)));
    if (isOwner.orElse(false)) {
      all.add(OWNER);
    }
    if (isOperator) {
      all.add(OPERATOR);
    }
    return List.copyOf(all);
  }

  /// Those that the user keeps although the table does not name them.
  List<String> kept(List<String> present) {
    return present.stream().filter(group -> groups.isEmpty() && !ROLES.contains(group)).toList();
  }
}
