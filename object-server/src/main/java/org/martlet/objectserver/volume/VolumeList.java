package org.martlet.objectserver.volume;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The volumes of a device by their numbers, in 20 bytes of heap for each.
///
/// - Invariant: no place of the arrays changes but the last one in use; other changes copy them.
///   So [#sealed] copies nothing.
/// - Threads: one at a time; the result of [#sealed] from any.
final class VolumeList {
  private static final int SPARE = 64;

  private int[] numbers = {};
  private long[] salts = {};
  private long[] sizes = {};
  private int count;

  private int place(int number) {
    return Arrays.binarySearch(numbers, 0, count, number);
  }

  @Nullable KnownVolume get(int number) {
    int at = place(number);
    return at < 0 ? null : new KnownVolume(number, salts[at], sizes[at]);
  }

  /// The lowest number from this one on.
  OptionalInt ceiling(int number) {
    int at = ceiling(place(number), count);
    return at < count ? OptionalInt.of(numbers[at]) : OptionalInt.empty();
  }

  private static int ceiling(int found, int limit) {
    return Math.min(found < 0 ? -found - 1 : found, limit);
  }

  /// Adds a volume, or replaces the one with its number.
  void put(KnownVolume volume) {
    int found = place(volume.number());
    int at = ceiling(found, count);
    boolean isLast = at == (found < 0 ? count : count - 1);
    if (!isLast || at == numbers.length) {
      copy(count + count / 8 + SPARE);
    }
    if (found < 0) {
      move(at, at + 1);
    }
    numbers[at] = volume.number();
    salts[at] = volume.salt();
    sizes[at] = volume.size();
  }

  void remove(int number) {
    int at = place(number);
    if (at >= 0) {
      copy(count + SPARE);
      move(at + 1, at);
    }
  }

  private void copy(int capacity) {
    numbers = Arrays.copyOf(numbers, capacity);
    salts = Arrays.copyOf(salts, capacity);
    sizes = Arrays.copyOf(sizes, capacity);
  }

  /// Moves all volumes from one place on to another.
  private void move(int from, int to) {
    System.arraycopy(numbers, from, numbers, to, count - from);
    System.arraycopy(salts, from, salts, to, count - from);
    System.arraycopy(sizes, from, sizes, to, count - from);
    count += to - from;
  }

  /// The sizes of all volumes but the newest, as they are now; cannot be changed.
  SortedMap<Integer, Long> sealed() {
    return new Sizes(numbers, sizes, 0, Math.max(0, count - 1));
  }

  @SuppressWarnings("JdkObsolete") // no caller needs the many methods of a NavigableMap
  private static final class Sizes extends AbstractMap<Integer, Long>
      implements SortedMap<Integer, Long> {
    private final int[] numbers;
    private final long[] sizes;
    private final int from;
    private final int to;

    Sizes(int[] numbers, long[] sizes, int from, int to) {
      this.numbers = numbers;
      this.sizes = sizes;
      this.from = from;
      this.to = to;
    }

    private int place(int number) {
      return Arrays.binarySearch(numbers, from, to, number);
    }

    @Override
    public @Nullable Long get(Object key) {
      int at = key instanceof Integer number ? place(number) : -1;
      return at < 0 ? null : sizes[at];
    }

    @Override
    public boolean containsKey(Object key) {
      return get(key) != null;
    }

    @Override
    public @Nullable Comparator<? super Integer> comparator() {
      return null;
    }

    @Override
    public SortedMap<Integer, Long> subMap(Integer first, Integer behind) {
      return tailMap(first).headMap(behind);
    }

    @Override
    public SortedMap<Integer, Long> headMap(Integer behind) {
      return new Sizes(numbers, sizes, from, ceiling(place(behind), to));
    }

    @Override
    public SortedMap<Integer, Long> tailMap(Integer first) {
      return new Sizes(numbers, sizes, ceiling(place(first), to), to);
    }

    @Override
    public Integer firstKey() {
      return numberAt(from);
    }

    @Override
    public Integer lastKey() {
      return numberAt(to - 1);
    }

    private int numberAt(int place) {
      if (from == to) {
        throw new NoSuchElementException();
      }
      return numbers[place];
    }

    @Override
    public Set<Map.Entry<Integer, Long>> entrySet() {
      return new AbstractSet<>() {
        @Override
        public Iterator<Map.Entry<Integer, Long>> iterator() {
          return IntStream.range(from, to)
              .mapToObj(at -> Map.entry(numbers[at], sizes[at]))
              .iterator();
        }

        @Override
        public int size() {
          return to - from;
        }
      };
    }
  }
}
