package org.martlet.control.where;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentRequests;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.protocol.CodedBody;
import org.martlet.control.where.WhereReport.Copy;
import org.martlet.control.where.WhereReport.Fragment;
import org.martlet.control.where.WhereReport.Place;

/// Finds the fragments of a body on devices, with every checksum verified.
record FragmentSearch(Asking asking, BodyName name, CodedBody body) {
  /// In the order of the places.
  List<Fragment> in(Places places) {
    List<Fragment> found = new ArrayList<>();
    Map<Integer, List<Place>> holders = new TreeMap<>();
    asking
        .ask(places.all(), this::look)
        .forEach(
            (place, reply) -> {
              @Nullable String fault = reply.fault();
              List<Integer> indexes = List.of();
              try {
                indexes = FragmentsHere.in(reply.headers()).indexes();
              } catch (IllegalArgumentException e) {
                fault = "its answer could not be read: " + e.getMessage();
              }
              indexes.forEach(
                  index -> holders.computeIfAbsent(index, none -> new ArrayList<>()).add(place));
              if (indexes.isEmpty()) {
                found.add(new Fragment(place, home(places, place), null, fault, List.of(), null));
              }
            });
    holders.forEach(
        (index, some) ->
            asking
                .ask(some, place -> inspect(place, index))
                .forEach(
                    (place, reply) ->
                        found.add(
                            fragment(
                                ObjectSearch.copy(place, reply), home(places, place), index))));
    found.sort(Comparator.comparingInt(one -> places.all().indexOf(one.place())));
    return found;
  }

  private static Fragment fragment(Copy seen, @Nullable Integer home, int index) {
    boolean isThere = seen.state().equals("live");
    return new Fragment(
        seen.place(),
        home,
        isThere ? (Integer) index : null,
        seen.fault(),
        seen.damage(),
        seen.kept());
  }

  private @Nullable Integer home(Places places, Place place) {
    if (!place.isPrimary()) {
      return null;
    }
    return body.scheme().isCopies() ? 0 : places.primaries().indexOf(place);
  }

  private Asking.Question look(Place place) {
    Request look = new FragmentRequests(place.device(), body.policy()).look(name);
    return new Asking.Question(look.method(), look.target(), look.headers());
  }

  private Asking.Question inspect(Place place, int index) {
    String query = "?policy=" + body.policy() + "&fragment=" + name.fragment(index);
    return new Asking.Question("GET", "/" + place.device() + "/inspection" + query, new Headers());
  }
}
