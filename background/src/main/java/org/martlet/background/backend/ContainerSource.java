package org.martlet.background.backend;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.FoundContainers;
import org.martlet.common.work.Page;

/// Finds a device's containers by an attribute.
///
/// - Source: docs/internals/protocol/services.md.
@FunctionalInterface
public interface ContainerSource {
  /// @param from the `next` of the previous page; empty for the first
  Page<ObjectPath> containers(Optional<String> from, int limit) throws ReplicaFault;

  /// Those on which an attribute is true.
  ///
  /// @param calls to the container service
  static ContainerSource with(DeviceCalls calls, String attribute) {
    return over(calls, "with=" + attribute);
  }

  /// Those on which an attribute has any value.
  ///
  /// @param attribute its name; if it ends with a hyphen, all that begin like this
  static ContainerSource having(DeviceCalls calls, String attribute) {
    return over(calls, "having=" + attribute);
  }

  private static ContainerSource over(DeviceCalls calls, String condition) {
    return (from, limit) -> {
      String path = "/replication/containers?" + condition + "&limit=" + limit;
      Page<FoundContainers.Found> page =
          Page.get(calls, path, "from", from, 16 << 20, FoundContainers.class);
      return Page.of(page.items().stream().map(FoundContainers.Found::path).toList(), page.next());
    };
  }
}
