package org.martlet.common.protocol;

import java.util.Set;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Refused;
import org.martlet.common.model.ObjectPath;

/// Which names may use a device's reserve, and how a device says that it has no room.
///
/// - Source: `docs/adr/0037-full-is-an-ordinary-state.md`.
public final class Reserves {
  private static final String USERS = ".users";
  private static final String ENCRYPTION = ".encryption";

  /// The containers of [#USERS] that must take writes whatever else has been written.
  private static final Set<String> OF_OPERATORS = Set.of("cluster", "users", "revocations");

  private Reserves() {}

  /// What every write to an account, container or object counts as at least.
  public static SpaceUse useOf(ObjectPath path) {
    String container = path.container();
    return switch (path.account()) {
      case USERS ->
          container == null || OF_OPERATORS.contains(container)
              ? SpaceUse.CLUSTER
              : SpaceUse.SERVICE;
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
