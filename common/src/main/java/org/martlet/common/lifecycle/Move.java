package org.martlet.common.lifecycle;

import java.util.Map;
import java.util.Set;

/// One transition of one enabled rule.
public record Move(Rule rule, Transition transition) {
  private static final long USUAL_LEAST = 128 * 1024;
  private static final Set<String> ARCHIVES = Set.of("GLACIER", "DEEP_ARCHIVE");

  public String storageClass() {
    return transition.storageClass();
  }

  /// The size of the smallest object that moves. Any size in the filter replaces the default.
  public long least() {
    RuleFilter filter = rule.filter();
    if (filter.greaterThan().isPresent() || filter.lessThan().isPresent()) {
      return filter.greaterThan().orElse(-1) + 1;
    }
    return rule.transitions().archivesSmall() && ARCHIVES.contains(storageClass())
        ? 0
        : USUAL_LEAST;
  }

  /// Whether it selects an object that has this class now, whatever its age is.
  public boolean takes(String name, long size, Map<String, String> tags, String present) {
    return Math.max(size, 0) >= least()
        && rule.filter().takes(name, size)
        && rule.filter().takes(tags)
        && ClassOrder.isColder(storageClass(), present);
  }
}
