package org.martlet.storageservice.keystore;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.martlet.storageservice.scope.ScopeKeyId;

/// A few scope keys that have failed, for the [KeyWatch] to try until they work.
///
/// Threads: any.
final class Suspects {
  private static final int MAX = 16;

  private final Set<ScopeKeyId> ids = new HashSet<>();

  synchronized void add(ScopeKeyId id) {
    if (ids.size() < MAX) {
      ids.add(id);
    }
  }

  synchronized void remove(ScopeKeyId id) {
    ids.remove(id);
  }

  synchronized List<ScopeKeyId> all() {
    return List.copyOf(ids);
  }
}
