package org.martlet.storageservice.object;

import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.Versioning;

/// What a new expiry does to a version that its container keeps. The layers above [PlainObjects]
/// know every expiry as [Attributes#DELETE_AT].
///
/// - Source: `docs/adr/0046-expiry-keeps-versions.md`.
public enum VersionExpiry {
  /// The object is gone, and the version stays, as in Swift.
  HIDES,
  /// The version is removed for good, which takes the right to that.
  REMOVES;

  /// Whether a version outlasts writes and deletions of its object. While versioning is suspended,
  /// they replace the version `null`.
  static boolean isKept(Versioning versioning, boolean isNull) {
    return versioning == Versioning.ON || !isNull;
  }

  /// The attributes to store with a version.
  Headers stored(Headers attributes, boolean isKept) {
    String end = attributes.getOr(Attributes.DELETE_AT, "");
    return this == HIDES && isKept && !end.isEmpty()
        ? attributes.copy().remove(Attributes.DELETE_AT).set(Attributes.HIDE_AT, end)
        : attributes;
  }

  /// A stored object for its reader. An expiry that hides belongs to the object's name, so a read
  /// of a version does not show it, and a copy of a version does not take it.
  static Found shown(Found stored, boolean namesVersion) {
    String end = stored.attributes().get(Attributes.HIDE_AT);
    if (end == null) {
      return stored;
    }
    Headers attributes = stored.attributes().copy().remove(Attributes.HIDE_AT);
    if (!namesVersion) {
      attributes.setIfAbsent(Attributes.DELETE_AT, end);
    }
    return stored.showing(stored.result(), attributes, stored.body());
  }
}
