package org.martlet.replicator.fragment;

import java.util.List;
import java.util.Map;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.model.Digest;
import org.martlet.replicator.plan.Leaf;

/// What devices have in one leaf of hashes. A place without fragments has no digest.
record Digests(Leaf leaf, Map<Place, FragmentDigest> byPlace) {
  /// Whether all places have the same bodies.
  boolean areEqual() {
    return byPlace.values().stream().map(FragmentDigest::digest).distinct().count() <= 1;
  }

  /// The bodies of the fullest place.
  long count() {
    return byPlace.values().stream().mapToLong(FragmentDigest::count).max().orElse(0);
  }

  /// The spread of each body, if the digests are equal.
  Spread spread(Scheme scheme) {
    return new Spread(scheme, List.copyOf(byPlace.keySet()));
  }

  /// Whether a place may lack a fragment for which there are sources. Places with the same digest
  /// lack the same bodies, so they are no sources.
  boolean mayFill(Scheme scheme, Place place) {
    return spread(scheme).only(other -> !at(other).equals(at(place))).canFill(place);
  }

  private Digest at(Place place) {
    FragmentDigest found = byPlace.get(place);
    return found == null ? Digest.ZERO : found.digest();
  }
}
