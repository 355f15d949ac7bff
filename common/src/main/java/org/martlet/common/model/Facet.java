package org.martlet.common.model;

import org.jspecify.annotations.Nullable;

/// The role of a stored record for its name. See
/// `docs/adr/0010-versions-are-records-of-their-own.md`.
public enum Facet {
  /// The name's own record: the version `null`, which is written without versioning.
  OWN(0),
  /// The version that was made current.
  CHOICE(1),
  /// The newest exclusive write that the device promised, or the newest fence.
  CLAIM(2),
  /// A version: a body or a delete marker.
  VERSION(3),
  /// An event, until a service has taken it.
  EVENT(4),
  /// A note about a replaced object, until a service has taken it.
  REPLACED(5),
  /// A change that waits for a mirror.
  MIRROR(6);

  private final int code;

  Facet(int code) {
    this.code = code;
  }

  /// The byte on disk and on the wire.
  public int code() {
    return code;
  }

  /// Whether replicas share it; otherwise it belongs to one device.
  public boolean isShared() {
    return code <= VERSION.code;
  }

  /// Whether it waits on its device until a service has taken it.
  public boolean isQueued() {
    return !isShared();
  }

  /// Whether it waits in the order of the log. Mirrors have queues of their own.
  public boolean isNote() {
    return this == EVENT || this == REPLACED;
  }

  /// Null for a code that this program does not know.
  public static @Nullable Facet of(int code) {
    for (Facet facet : values()) {
      if (facet.code == code) {
        return facet;
      }
    }
    return null;
  }
}
