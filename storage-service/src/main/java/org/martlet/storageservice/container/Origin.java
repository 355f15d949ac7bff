package org.martlet.storageservice.container;

import org.martlet.common.event.EventKind;

/// The origin of changes, for events.
///
/// @param creation the kind of event when the caller creates objects
/// @param user the user's name; empty for anonymous requests
/// @param address the caller's address; empty for the cluster itself
public record Origin(EventKind creation, String user, String address) {
  /// The cluster itself.
  public static final Origin CLUSTER = new Origin(EventKind.CREATED_BY_PUT, "", "");
}
