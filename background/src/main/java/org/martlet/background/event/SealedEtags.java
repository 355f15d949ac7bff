package org.martlet.background.event;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;

/// Opens the ETags of encrypted objects, which wait sealed on the devices.
@FunctionalInterface
public interface SealedEtags {
  /// Blocks for a few seconds at most.
  ///
  /// @return empty if this process cannot get the key
  Optional<String> open(ObjectPath object, String etag);
}
