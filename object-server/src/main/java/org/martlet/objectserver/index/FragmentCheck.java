package org.martlet.objectserver.index;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Predicate;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;

/// Compares the [FragmentKeys] with the entries of fragments, in one walk over all entries.
///
/// Threads: one.
final class FragmentCheck {
  private static final int PACE_KEYS = 1024;

  private final KeyValueReader snapshot;
  private final NameCheck.Differences differences;

  /// The sums that the walk has not left yet: at most one for each level and index.
  private final Map<FragmentKeys.Leaf, FragmentSum> open = new HashMap<>();

  private long expectedKeys;

  FragmentCheck(KeyValueReader snapshot, NameCheck.Differences differences) {
    this.snapshot = snapshot;
    this.differences = differences;
  }

  /// The next fragment, in the order of the keys.
  void add(ObjectKey key, ObjectClocks clocks) throws KeyValueFault {
    FragmentName name = FragmentRecords.name(key);
    expect(name, FragmentKeys.listed(key.policy(), name), FragmentKeys.value(clocks));
    close(
        leaf ->
            leaf.policy() != key.policy()
                || leaf.number() != LeafForm.leafOf(key.hash(), leaf.bits()));
    FragmentSum one = FragmentSum.of(name.body(), 1);
    for (int bits : FragmentKeys.LEVELS) {
      open.merge(FragmentKeys.Leaf.of(key, bits), one, FragmentSum::plus);
    }
  }

  /// If the numbers are equal, there are no other keys than those expected.
  void finish(ObjectIndex.Pace pace) throws IOException {
    close(leaf -> true);
    long keys = 0;
    try (KeyValueCursor cursor = snapshot.cursor(Keys.META, FragmentKeys.ALL.readOnce())) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        if (++keys % PACE_KEYS == 0) {
          pace.bytes(PACE_KEYS * (long) cursor.key().length);
        }
      }
    }
    if (keys != expectedKeys) {
      differences.add("keys of fragments", keys, expectedKeys);
    }
  }

  private void close(Predicate<FragmentKeys.Leaf> isLeft) throws KeyValueFault {
    for (Map.Entry<FragmentKeys.Leaf, FragmentSum> sum : open.entrySet()) {
      if (isLeft.test(sum.getKey())) {
        expect(sum.getKey(), sum.getKey().key(), sum.getValue().encode());
      }
    }
    open.keySet().removeIf(isLeft);
  }

  private void expect(Object what, byte[] key, byte[] value) throws KeyValueFault {
    expectedKeys++;
    byte[] stored = snapshot.get(Keys.META, key);
    if (!Arrays.equals(stored, value)) {
      HexFormat hex = HexFormat.of();
      differences.add(
          "fragments " + what,
          stored == null ? "nothing" : hex.formatHex(stored),
          hex.formatHex(value));
    }
  }
}
