package org.martlet.proxyserver.auth.policy;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;

/// What Amazon's IAM API notes on a user, a group or a policy. No right depends on it.
public record Labels(String path, String description, Map<String, String> tags) {
  public static final Labels NONE = new Labels("/", "", Map.of());

  public Labels {
    tags = ImmutableSortedMap.copyOf(tags);
  }

  /// Its weight in caches, in bytes.
  int memory() {
    return path.length()
        + description.length()
        + tags.entrySet().stream()
            .mapToInt(tag -> 100 + tag.getKey().length() + tag.getValue().length())
            .sum();
  }
}
