package org.martlet.common.protocol;

import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;

/// Which names may use a device's reserve, and how a device says that it has no room.
///
/// - Source: `docs/adr/0037-full-is-an-ordinary-state.md`.
public final class Reserves {
  private static final String USERS = ".users";
  private static final String ENCRYPTION = ".encryption";

  private Reserves() {}

  /// What every write to an account, container or object counts as at least.
  public static SpaceUse useOf(ObjectPath path) {
    return switch (path.account()) {
      case USERS ->
          switch (path.container()) {
            case null -> SpaceUse.CLUSTER;
            case "cluster", "users" -> SpaceUse.CLUSTER;
            case "revocations" -> SpaceUse.CLEANUP;
            default -> SpaceUse.SERVICE;
          };
      case ENCRYPTION -> SpaceUse.SERVICE;
      default -> UploadNames.isOfTenant(path.account()) ? SpaceUse.DATA : SpaceUse.METADATA;
    };
  }

  /// The answer of a device that works, but has no room for a write.
  public static Refused full(String text) {
    return new Refused(507, text, markFull(new Headers()));
  }

  /// Adds to a response that something was refused for lack of space.
  public static Headers markFull(Headers response) {
    return response.set(BackendHeaders.FULL, "true");
  }

  /// Whether something was refused for lack of space. The status does not tell: a failed device
  /// answers 507, too.
  public static boolean isFull(Headers response) {
    return response.contains(BackendHeaders.FULL);
  }
}
