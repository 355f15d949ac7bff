package org.martlet.background.lifecycle;

import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ObjectHead;

/// Gives a stored version another storage class, and brings its body there.
///
/// - Threads: any; blocks.
@FunctionalInterface
public interface ClassMover {

  /// @param head the version that is due; one that has replaced it stays as it is
  /// @throws ReplicaFault if the class cannot take it now
  Outcome move(ObjectPath path, ObjectHead head, String storageClass) throws ReplicaFault;
}
