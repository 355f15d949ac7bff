package org.martlet.background.lifecycle;

import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.storageservice.object.Mover;

/// Gives a stored version another storage class, and brings its body there.
///
/// - Threads: any; blocks.
@FunctionalInterface
public interface ClassMover {

  /// @param head the version that is due; one that has replaced it stays as it is
  /// @throws org.martlet.storageservice.container.Failure if the class cannot take it now
  Mover.Result transition(ObjectPath path, ObjectHead head, String storageClass)
      throws InterruptedException;
}
