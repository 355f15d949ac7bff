package org.martlet.replicator.fragment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.ring.FailureDomain;
import org.martlet.common.ring.RingDevice;

/// Where the fragments of a body were found.
record Spread(Scheme scheme, List<Place> places) {
  Spread {
    places = List.copyOf(places);
  }

  /// How many different fragments there are, or how many whole copies, up to the scheme's number.
  int left() {
    long found =
        scheme.isCopies() ? places.size() : places.stream().map(Place::index).distinct().count();
    return (int) Math.min(found, scheme.fragments());
  }

  boolean isReadable() {
    return left() >= scheme.data();
  }

  /// Whether a place is empty, and there are sources to fill it.
  boolean canFill(Place place) {
    return !places.contains(place) && !sources(place.index()).isEmpty();
  }

  /// What to read for a fragment: a copy of it, or else k others. Empty if there are too few.
  List<Place> sources(int index) {
    Map<Integer, Place> first = new LinkedHashMap<>();
    places.forEach(place -> first.putIfAbsent(place.index(), place));
    Place copy = first.get(index);
    if (copy != null) {
      return List.of(copy);
    }
    return first.size() < scheme.data()
        ? List.of()
        : first.values().stream().limit(scheme.data()).toList();
  }

  Spread only(Predicate<Place> wanted) {
    return new Spread(scheme, places.stream().filter(wanted).toList());
  }

  /// The same in another order, so that not all repairs read from the same devices.
  Spread rotatedFor(BodyName body) {
    List<Place> order = new ArrayList<>(places);
    Collections.rotate(order, Long.hashCode(body.hash().low()));
    return new Spread(scheme, order);
  }

  Spread nearestTo(RingDevice reader) {
    return new Spread(
        scheme,
        places.stream()
            .sorted(Comparator.comparing(Place::device, FailureDomain.nearestTo(reader)))
            .toList());
  }
}
