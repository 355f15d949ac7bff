package org.martlet.objectserver.index;

import java.util.HashMap;
import java.util.Map;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;

/// Keeps the [FragmentKeys] in step with a change of the index, in the same batch.
///
/// Threads: one.
final class FragmentChanges {
  private final KeyValueBatch batch;
  private final Map<FragmentKeys.Leaf, FragmentSum> differences = new HashMap<>();

  FragmentChanges(KeyValueBatch batch) {
    this.batch = batch;
  }

  /// @param sign 1 for a fragment that comes, -1 for one that goes
  void account(ObjectKey key, ObjectClocks clocks, int sign) {
    FragmentName name = FragmentRecords.name(key);
    byte[] listed = FragmentKeys.listed(key.policy(), name);
    if (sign > 0) {
      batch.put(Keys.META, listed, FragmentKeys.value(clocks));
    } else {
      batch.delete(Keys.META, listed);
    }
    FragmentSum difference = FragmentSum.of(name.body(), sign);
    for (int bits : FragmentKeys.LEVELS) {
      differences.merge(FragmentKeys.Leaf.of(key, bits), difference, FragmentSum::plus);
    }
  }

  void writeSums(KeyValueReader before) throws KeyValueFault {
    for (Map.Entry<FragmentKeys.Leaf, FragmentSum> difference : differences.entrySet()) {
      if (difference.getValue().equals(FragmentSum.ZERO)) {
        continue;
      }
      byte[] key = difference.getKey().key();
      FragmentSum sum = FragmentSum.decode(before.get(Keys.META, key)).plus(difference.getValue());
      if (sum.equals(FragmentSum.ZERO)) {
        batch.delete(Keys.META, key);
      } else {
        batch.put(Keys.META, key, sum.encode());
      }
    }
  }
}
