package org.martlet.storageservice.mirror;

import org.martlet.common.http.Body;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.remote.SourceFault;

/// The way to a bucket in another Martlet. It carries messages, and does not read them.
@FunctionalInterface
public interface Peer {
  /// The longest message or reply.
  int MAX_MESSAGE = 1 << 20;

  /// One round trip, without a second attempt.
  ///
  /// @param body has a known length, often 0. It is closed in any case
  /// @return the reply
  byte[] exchange(byte[] message, Body body) throws SourceFault, InterruptedException;

  /// Finds the peer of a mirror.
  @FunctionalInterface
  interface Directory {
    Peer of(ObjectPath source, MirrorTarget target) throws SourceFault, InterruptedException;
  }
}
