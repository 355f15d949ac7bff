package org.martlet.objectserver.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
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
        KeyRange.of(from, KeyRange.successor(FragmentKeys.listed(policy, range.last()))).readOnce(),
        limit);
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

  /// The digests of some partitions, by partition and index. They come from the next finer level of
  /// sums, or from the names if there is none. One cursor jumps over all that is not wanted.
  ///
  /// @param wanted gives the first wanted partition from one on; -1 if there is none
  /// @param enough with so many digests, no further partition is begun
  public List<FragmentDigest> digests(
      int policy, int partPower, IntUnaryOperator wanted, int enough) throws KeyValueFault {
    Source source =
        FragmentKeys.LEVELS.stream()
            .filter(bits -> bits >= partPower)
            .findFirst()
            .<Source>map(bits -> new Sums(policy, bits, bits - partPower))
            .orElseGet(() -> new Names(policy, partPower));
    Page page = new Page(enough);
    try (KeyValueCursor cursor = store.cursor(Keys.META, source.range())) {
      boolean on = cursor.first();
      while (on) {
        Part part = source.read(cursor);
        int next = wanted.applyAsInt(part.partition());
        if (next == part.partition()) {
          on = page.add(next, part.index(), part.sum()) && cursor.next();
        } else {
          on = next >= 0 && cursor.seek(source.first(next));
        }
      }
    }
    page.endPartition();
    return page.digests;
  }

  private record Part(int partition, int index, FragmentSum sum) {}

  /// Keys in the order of their partitions.
  private interface Source {
    KeyRange range();

    byte[] first(int partition);

    Part read(KeyValueCursor at);
  }

  /// @param finer by how many bits a leaf is smaller than a partition
  private record Sums(int policy, int bits, int finer) implements Source {
    @Override
    public KeyRange range() {
      return KeyRange.of(first(0), first(1 << (bits - finer)));
    }

    @Override
    public byte[] first(int partition) {
      return new FragmentKeys.Leaf(policy, bits, partition << finer, 0).key();
    }

    @Override
    public Part read(KeyValueCursor at) {
      FragmentKeys.Leaf leaf = FragmentKeys.Leaf.read(at.key());
      return new Part(leaf.number() >>> finer, leaf.index(), FragmentSum.decode(at.value()));
    }
  }

  private record Names(int policy, int partPower) implements Source {
    @Override
    public KeyRange range() {
      return KeyRange.of(first(0), KeyRange.successor(FragmentKeys.listed(policy, ObjectHash.MAX)));
    }

    @Override
    public byte[] first(int partition) {
      return FragmentKeys.listed(
          policy, new ObjectHash((long) partition << (Long.SIZE - partPower), 0));
    }

    @Override
    public Part read(KeyValueCursor at) {
      FragmentName name = FragmentKeys.name(at.key());
      return new Part(
          name.body().hash().partition(partPower).value(),
          name.index(),
          FragmentSum.of(name.body(), 1));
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
