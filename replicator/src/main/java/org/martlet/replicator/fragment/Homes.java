package org.martlet.replicator.fragment;

import java.util.List;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.ring.RingDevice;

/// Where the fragments of one partition belong: fragment i on primary i. Whole copies have the
/// index 0 on every primary.
record Homes(Scheme scheme, List<RingDevice> primaries) {
  /// The index that belongs on a device, which must be a primary.
  int indexOf(RingDevice primary) {
    return scheme.isCopies() ? 0 : primaries.indexOf(primary);
  }

  /// The devices on which an index belongs; none if the ring has no place for it.
  List<RingDevice> of(int index) {
    return primaries.stream().filter(primary -> indexOf(primary) == index).toList();
  }

  /// Whether a body was coded for this ring. Others are neither moved nor repaired.
  boolean fit(Scheme other) {
    return scheme.isCopies() ? other.isCopies() : scheme.equals(other);
  }
}
