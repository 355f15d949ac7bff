package org.martlet.objectserver.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.replication.HashRange;

/// Lists and sums up the fragments of a device, without passing the entries of its records.
///
/// Threads: any platform thread.
public final class FragmentIndex {
  private final KeyValueReader store;

  FragmentIndex(KeyValueReader store) {
    this.store = store;
  }

  /// In the order of names.
  public List<ListedFragment> list(
      int policy, HashRange range, Optional<FragmentName> after, int limit) throws KeyValueFault {
    if (after.isPresent() && after.get().body().hash().compareTo(range.last()) > 0) {
      return List.of();
    }
    byte[] from =
        after
            .filter(name -> range.contains(name.body().hash()))
            .map(name -> FragmentKeys.listed(policy, name))
            .map(key -> Arrays.copyOf(key, key.length + 1))
            .orElseGet(() -> FragmentKeys.listed(policy, range.first()));
    return list(
        KeyRange.of(from, KeyRange.successor(FragmentKeys.listed(policy, range.last()))), limit);
  }

  public List<ListedFragment> of(int policy, BodyName body) throws KeyValueFault {
    byte[] first = FragmentKeys.listed(policy, body.fragment(0));
    return list(
        KeyRange.startingWith(Arrays.copyOf(first, first.length - 1)), Scheme.MAX_FRAGMENTS);
  }

  private List<ListedFragment> list(KeyRange range, int limit) throws KeyValueFault {
    List<ListedFragment> found = new ArrayList<>();
    try (KeyValueCursor cursor = store.cursor(Keys.META, range)) {
      for (boolean on = cursor.first(); on && found.size() < limit; on = cursor.next()) {
        found.add(FragmentKeys.fragment(cursor.key(), cursor.value()));
      }
    }
    return found;
  }

  /// The digests of a range of partitions, by partition and index. They come from the next finer
  /// level of sums, or from the names if there is none.
  ///
  /// @param enough with so many digests, no further partition is begun
  public List<FragmentDigest> digests(
      int policy, int partPower, PartitionId first, PartitionId last, int enough)
      throws KeyValueFault {
    Optional<Integer> level =
        FragmentKeys.LEVELS.stream().filter(bits -> bits >= partPower).findFirst();
    Page page = new Page(enough);
    if (level.isPresent()) {
      int bits = level.get();
      int finer = bits - partPower;
      KeyRange range =
          KeyRange.of(
              new FragmentKeys.Leaf(policy, bits, first.value() << finer, 0).key(),
              new FragmentKeys.Leaf(policy, bits, (last.value() + 1) << finer, 0).key());
      walk(
          range,
          at -> {
            FragmentKeys.Leaf leaf = FragmentKeys.Leaf.read(at.key());
            return page.add(leaf.number() >>> finer, leaf.index(), FragmentSum.decode(at.value()));
          });
    } else {
      int rest = Long.SIZE - partPower;
      ObjectHash from = new ObjectHash((long) first.value() << rest, 0);
      ObjectHash to = new ObjectHash(((last.value() + 1L) << rest) - 1, -1);
      KeyRange range =
          KeyRange.of(
              FragmentKeys.listed(policy, from),
              KeyRange.successor(FragmentKeys.listed(policy, to)));
      walk(
          range,
          at -> {
            FragmentName name = FragmentKeys.name(at.key());
            return page.add(
                name.body().hash().partition(partPower).value(),
                name.index(),
                FragmentSum.of(name.body(), 1));
          });
    }
    page.endPartition();
    return page.digests;
  }

  private void walk(KeyRange range, Predicate<KeyValueCursor> goesOn) throws KeyValueFault {
    try (KeyValueCursor cursor = store.cursor(Keys.META, range)) {
      boolean on = cursor.first();
      while (on && goesOn.test(cursor)) {
        on = cursor.next();
      }
    }
  }

  /// Adds up sums that come in the order of their partitions.
  private static final class Page {
    private final int enough;
    private final List<FragmentDigest> digests = new ArrayList<>();
    private final SortedMap<Integer, FragmentSum> byIndex = new TreeMap<>();
    private int partition;

    Page(int enough) {
      this.enough = enough;
    }

    /// @return false if the page is complete without this sum
    boolean add(int of, int index, FragmentSum sum) {
      if (of != partition) {
        endPartition();
        partition = of;
      }
      if (digests.size() >= enough) {
        return false;
      }
      byIndex.merge(index, sum, FragmentSum::plus);
      return true;
    }

    void endPartition() {
      byIndex.forEach(
          (index, sum) ->
              digests.add(
                  new FragmentDigest(
                      new PartitionId(partition), index, sum.count(), sum.digest())));
      byIndex.clear();
    }
  }
}
