package org.martlet.clusterclient.backend;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import org.martlet.common.ring.RingDevice;

/// Which replica of the container each replica of an object sends its row to. A row for the same
/// device needs no sync of its own, and one for the same machine no network. Others stay in their
/// region.
///
/// - Invariant: it is a permutation, so each replica of the container still gets the row once.
final class RowFeeds {
  /// Each replica feeds the one with its own number.
  static final RowFeeds IN_ORDER = new RowFeeds(new int[0]);

  private final int[] feeds;

  private RowFeeds(int[] feeds) {
    this.feeds = feeds;
  }

  static RowFeeds between(List<RingDevice> objects, List<RingDevice> listings) {
    int[] feeds = new int[objects.size()];
    Arrays.fill(feeds, -1);
    boolean[] isFed = new boolean[feeds.length];
    BiPredicate<Integer, Integer> sameMachine =
        (from, to) -> to < listings.size() && objects.get(from).ip().equals(listings.get(to).ip());
    pair(
        feeds,
        isFed,
        sameMachine.and(
            (from, to) -> objects.get(from).device().equals(listings.get(to).device())));
    pair(feeds, isFed, sameMachine);
    pair(
        feeds,
        isFed,
        (from, to) ->
            to < listings.size() && objects.get(from).region() == listings.get(to).region());
    pair(feeds, isFed, (from, to) -> true);
    return new RowFeeds(feeds);
  }

  private static void pair(int[] feeds, boolean[] isFed, BiPredicate<Integer, Integer> suits) {
    for (int from = 0; from < feeds.length; from++) {
      for (int to = 0; to < feeds.length && feeds[from] < 0; to++) {
        if (!isFed[to] && suits.test(from, to)) {
          feeds[from] = to;
          isFed[to] = true;
        }
      }
    }
  }

  /// The number that the device of this copy is told.
  int of(int copy) {
    return copy < feeds.length ? feeds[copy] : copy;
  }
}
