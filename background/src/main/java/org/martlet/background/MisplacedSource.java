package org.martlet.background;

import java.util.Optional;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.work.MisplacedContainers.Marked;
import org.martlet.common.work.Page;

/// Finds containers of a device that list objects in another storage policy than their own.
public interface MisplacedSource {
  /// @param from the `next` of the previous page; empty for the first
  Page<Marked> containers(Optional<String> from, int limit) throws ReplicaFault;

  /// Its rows of another policy, including deleted ones.
  ///
  /// @param from the `next` of the previous page; empty for the first
  Page<ListingRow> rows(Marked container, Optional<String> from, int limit) throws ReplicaFault;

  /// Removes a container's mark, unless the container has changed since.
  void settled(Marked container) throws ReplicaFault;
}
