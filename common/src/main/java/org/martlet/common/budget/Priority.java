package org.martlet.common.budget;

import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.protocol.BackendHeaders;

/// Whose work a disk does.
public enum Priority {
  /// A client waits for it. Background work makes room.
  CLIENT,
  /// It neither waits nor makes others wait: the cluster's own records, operators' questions, read
  /// repair, and background requests that name no priority.
  UNPACED,
  /// Replication and reconstruction. Its sender repeats a request that is deferred.
  REPAIR,
  /// Lifecycle, expiry, garbage collection and the other services.
  SERVICE,
  /// Scrubbing and compaction.
  MAINTENANCE;

  private static final String OF_REPAIR = "repair";
  private static final String OF_SERVICE = "service";

  /// The priority of a request to a storage server. An unknown word counts as a service.
  public static Priority of(Request request) {
    String said = request.headers().get(BackendHeaders.PRIORITY);
    if (said != null) {
      return said.equals(OF_REPAIR) ? REPAIR : SERVICE;
    }
    String id = request.headers().getOr(BackendHeaders.TRANSACTION, "");
    boolean isBackground =
        id.startsWith("txrepl-") || id.startsWith("txservice-") || isOfMirror(request);
    return !isBackground && namesDataOfClients(request.target()) ? CLIENT : UNPACED;
  }

  /// Mirrors must keep up with their clients, so their requests are [#UNPACED].
  static boolean isOfMirror(Request request) {
    return request.headers().getOr(BackendHeaders.TRANSACTION, "").startsWith("txmirror-");
  }

  /// `/DEVICE/fragments/…`, or `/DEVICE/PARTITION/ACCOUNT…` unless the account is the cluster's.
  private static boolean namesDataOfClients(String target) {
    int device = target.indexOf('/', 1);
    if (device < 0) {
      return false;
    }
    int end = device + 1;
    while (end < target.length() && Character.isDigit(target.charAt(end))) {
      end++;
    }
    return end == device + 1
        ? target.startsWith("/fragments/", device)
        : target.startsWith("/", end) && !target.startsWith("/.", end);
  }

  /// Names this priority in a request, unless the server can tell it without.
  public void mark(Headers headers) {
    switch (this) {
      case CLIENT, UNPACED -> {}
      case REPAIR -> headers.set(BackendHeaders.PRIORITY, OF_REPAIR);
      case SERVICE, MAINTENANCE -> headers.set(BackendHeaders.PRIORITY, OF_SERVICE);
    }
  }
}
