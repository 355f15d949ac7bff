package org.martlet.storageservice.keystore;

import org.martlet.storageservice.scope.MasterKeyName;

/// A secret that a master key has wrapped.
///
/// @param text as the key manager has returned it
public record Wrapped(MasterKeyName master, String text) {
  public Wrapped {
    if (!text.matches("\\p{Graph}{1,4096}")) {
      throw new IllegalArgumentException("a wrapped key is printable ASCII without spaces");
    }
  }

  /// The version of the master key, such as `vault:v3`.
  public String version() {
    return text.substring(0, Math.max(0, text.lastIndexOf(':')));
  }

  boolean hasVersionOf(Wrapped other) {
    return master.equals(other.master) && version().equals(other.version());
  }

  static Wrapped of(String master, String text) {
    return new Wrapped(MasterKeyName.parse(master), text);
  }

  @Override
  public String toString() {
    return master + " (" + version() + ")";
  }
}
