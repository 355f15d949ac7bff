package org.martlet.proxyserver.auth;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.martlet.common.config.NearestName;

/// Finds groups that give no rights although they are probably meant to. Any name is valid, since
/// ACLs and `require_group` may use it.
public final class GroupNames {
  private static final List<String> WITH_RIGHTS =
      List.of(".admin", ".reseller_admin", ".reseller_reader", ".replicator");

  /// Swift's usual name for the group of `require_group`.
  private static final String SERVICE = ".service";

  private GroupNames() {}

  /// A warning for each such group.
  public static List<String> doubts(Collection<String> groups) {
    return groups.stream().flatMap(group -> doubt(group).stream()).toList();
  }

  private static Optional<String> doubt(String group) {
    if (WITH_RIGHTS.contains(group) || group.equals(SERVICE)) {
      return Optional.empty();
    }
    String lower = group.strip().toLowerCase(Locale.ROOT);
    String begin = "the group \"" + group + "\" gives no rights by itself";
    if (lower.startsWith(".")) {
      return Optional.of(
          NearestName.of(lower, WITH_RIGHTS)
              .map(near -> begin + "; did you mean " + near + "?")
              .orElse(begin + "; those that do are " + String.join(", ", WITH_RIGHTS)));
    }
    return Optional.of("." + lower)
        .filter(WITH_RIGHTS::contains)
        .map(near -> begin + "; did you mean " + near + ", with the dot?");
  }
}
