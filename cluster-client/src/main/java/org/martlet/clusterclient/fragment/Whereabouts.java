package org.martlet.clusterclient.fragment;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.fragment.SourceChoice.Prospect;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.http.Headers;

/// Where one read may find each fragment: at first on its primary, and after a search wherever
/// devices report it.
///
/// - Threads: the events of its read.
final class Whereabouts {
  /// A fragment that is handed over can slip through one search: its primary answers before it has
  /// the fragment, and the former holder after it has dropped it.
  private static final int SEARCHES = 2;

  record Place(BackendNode node, boolean isDoubtful) {}

  private final BodyRead read;
  private final Executor events;

  /// By slot, the best first. A place stays while it is being read.
  private final List<Deque<Place>> places = new ArrayList<>();

  private int searchesLeft = SEARCHES;
  private Set<BackendNode> unanswered = new HashSet<>();
  private long searchEnd;

  /// The number of the primary at which a read of a whole copy begins.
  private final int firstCopy;

  Whereabouts(BodyRead read, Executor events) {
    this.read = read;
    this.events = events;
    List<BackendNode> primaries = read.devices().primaries();
    Scheme scheme = read.body().scheme();
    int slots = scheme.isCopies() ? primaries.size() : scheme.fragments();
    Stream.generate(() -> new ArrayDeque<Place>(2)).limit(slots).forEach(places::add);
    this.firstCopy = scheme.isCopies() ? nearest(read, primaries) : 0;
    long now = read.now();
    for (int i = 0; i < Math.min(slots, primaries.size()); i++) {
      BackendNode node = primaries.get(i);
      places.get(slot(i, i)).add(new Place(node, read.suspects().isAvoided(node, now)));
    }
  }

  /// Among equals it depends on the body, which spreads the load.
  private static int nearest(BodyRead read, List<BackendNode> primaries) {
    return IntStream.range(0, primaries.size())
        .mapToObj(i -> Math.floorMod((long) i - read.body().crc32c(), primaries.size()))
        .min(
            Comparator.comparingInt(
                i -> read.devices().distances().rank(primaries.get(i).device())))
        .orElse(0);
  }

  private int slot(int index, int device) {
    return read.body().scheme().isCopies() ? Math.floorMod(device - firstCopy, slots()) : index;
  }

  int slots() {
    return places.size();
  }

  Prospect prospect(int slot) {
    if (places.get(slot).isEmpty()) {
      return Prospect.GONE;
    }
    return best(slot).isDoubtful ? Prospect.DOUBTFUL : Prospect.LIKELY;
  }

  Place best(int slot) {
    return places.get(slot).getFirst();
  }

  void trust(int slot, BackendNode node) {
    forget(slot, node);
    places.get(slot).addFirst(new Place(node, false));
  }

  void doubt(int slot, BackendNode node) {
    forget(slot, node);
    places.get(slot).addLast(new Place(node, true));
  }

  void forget(int slot, BackendNode node) {
    places.get(slot).removeIf(place -> place.node.key().equals(node.key()));
  }

  /// Forgets the searches that were in vain.
  void allowSearches() {
    searchesLeft = SEARCHES;
  }

  /// Asks all devices which fragments they have, unless that is under way or was done in vain.
  ///
  /// @return whether responses are still to come
  boolean search() {
    if (!unanswered.isEmpty() && read.now() - searchEnd < 0) {
      return true;
    }
    if (searchesLeft == 0) {
      return false;
    }
    searchesLeft--;
    searchEnd = read.now() + read.devices().config().patience().toNanos();
    List<BackendNode> all = read.devices().all();
    Set<BackendNode> asked = new HashSet<>(all);
    unanswered = asked;
    for (BackendNode node : all) {
      read.devices()
          .ask(
              node,
              to -> to.look(read.name()),
              headers ->
                  events.execute(
                      () -> {
                        asked.remove(node);
                        found(node, all.indexOf(node), headers);
                      }));
    }
    return true;
  }

  private void found(BackendNode node, int number, Headers response) {
    for (int index : indexesIn(response)) {
      if (read.body().hasIndex(index)) {
        trust(slot(index, number), node);
      }
    }
  }

  private static List<Integer> indexesIn(Headers response) {
    try {
      return FragmentsHere.in(response).indexes();
    } catch (IllegalArgumentException malformed) {
      return List.of();
    }
  }
}
