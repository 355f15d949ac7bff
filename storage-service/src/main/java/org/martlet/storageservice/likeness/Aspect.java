package org.martlet.storageservice.likeness;

import java.util.Locale;

/// One thing that a client gets of a version.
public enum Aspect {
  SIZE,
  /// Without quotes.
  ETAG,
  /// The content type, its like, and the user's metadata. A difference has the header's name.
  HEADERS,
  TAGS,
  /// What others than the owner may do.
  ACL,
  RETENTION,
  LEGAL_HOLD,
  /// Only whether it is encrypted, since each store has its own keys.
  ENCRYPTION,
  CHECKSUM;

  /// Its name in reports.
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
