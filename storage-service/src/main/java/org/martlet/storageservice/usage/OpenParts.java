package org.martlet.storageservice.usage;

import java.util.HashMap;
import java.util.Map;
import org.martlet.common.protocol.StoragePolicy;

/// The bytes in the parts of open multipart uploads, for one container or for all of an account.
///
/// @param containers by name; only those with such bytes
public record OpenParts(Map<String, InContainer> containers) {
  public static final OpenParts NONE = new OpenParts(Map.of());

  public OpenParts {
    containers = Map.copyOf(containers);
  }

  /// @param policy the index of the container's storage policy
  public record InContainer(int policy, long bytes) {}

  /// The same with another part in one container.
  OpenParts plus(String container, InContainer part) {
    Map<String, InContainer> more = new HashMap<>(containers);
    more.put(container, new InContainer(part.policy, bytesIn(container) + part.bytes));
    return new OpenParts(more);
  }

  public long bytes() {
    return containers.values().stream().mapToLong(InContainer::bytes).sum();
  }

  public long bytesOf(StoragePolicy policy) {
    return containers.values().stream()
        .filter(container -> container.policy == policy.index())
        .mapToLong(InContainer::bytes)
        .sum();
  }

  public long bytesIn(String container) {
    InContainer found = containers.get(container);
    return found == null ? 0 : found.bytes;
  }
}
