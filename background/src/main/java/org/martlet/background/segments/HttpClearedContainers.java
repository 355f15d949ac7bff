package org.martlet.background.segments;

import java.util.Optional;
import org.martlet.background.backend.ContainerSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.work.Page;

/// Finds the containers of a device from which unreferenced segments should be removed.
public final class HttpClearedContainers implements ContainerSource {
  /// The beginning of positions among containers with parts.
  private static final String OF_PARTS = "parts:";

  private final DeviceCalls calls;

  /// @param calls to the container service
  public HttpClearedContainers(DeviceCalls calls) {
    this.calls = calls;
  }

  /// First the containers with segments, then those with parts of uploads.
  @Override
  public Page<ObjectPath> containers(Optional<String> from, int limit) throws ReplicaFault {
    if (from.isEmpty() || !from.get().startsWith(OF_PARTS)) {
      Page<ObjectPath> page =
          ContainerSource.with(calls, ListingAttributes.REMOVE_SEGMENTS).containers(from, limit);
      return Page.of(page.items(), page.next().or(() -> Optional.of(OF_PARTS)));
    }
    Optional<String> position =
        from.map(text -> text.substring(OF_PARTS.length())).filter(text -> !text.isEmpty());
    Page<ObjectPath> page =
        ContainerSource.with(calls, ListingAttributes.REMOVE_PARTS).containers(position, limit);
    return Page.of(page.items(), page.next().map(OF_PARTS::concat));
  }
}
