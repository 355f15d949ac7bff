package org.martlet.storageservice.container;

import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// Keeps what the cluster stores about a container elsewhere in step with the container.
///
/// - Errors: a [Failure] fails the client's request.
/// - Threads: the request's own; may block.
public interface ContainerListener {
  /// Called first if the container was missing. A rival may have created it since.
  ///
  /// @param deletion when the last container of this name was deleted; zero for the first one
  default void creating(Caller caller, ObjectPath container, Timestamp deletion)
      throws InterruptedException {}

  /// Called before a container is created or changed.
  ///
  /// @param attributes the changes; an empty value removes an attribute
  default void changing(Caller caller, ObjectPath container, Headers attributes)
      throws InterruptedException {}

  /// Called after a container was created or changed.
  default void changed(Caller caller, ObjectPath container, Headers attributes)
      throws InterruptedException {}

  /// Called after a container was deleted.
  void deleted(Caller caller, ObjectPath container) throws InterruptedException;
}
