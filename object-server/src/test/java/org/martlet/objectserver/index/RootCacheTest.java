package org.martlet.objectserver.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.kv.InMemoryKeyValues;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.LogUse;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.objectserver.state.ObjectKey;

class RootCacheTest {
  private static final int PART_POWER = 3;

  private final Random random = new Random(1);
  private RootCache cache;

  /// What a sum of the leaves of policy 0 gives now.
  private final SortedMap<Integer, Digest> truth = new TreeMap<>();

  private int sums;

  @BeforeEach
  void open() throws IOException {
    cache =
        new RootCache(
            new InMemoryKeyValues(new PowerSwitch())
                .open(Path.of("/index"), ObjectIndex.families(), LogUse.MIXED));
  }

  private void change(int policy) throws KeyValueFault {
    ObjectHash hash = new ObjectHash(random.nextLong(), 0);
    Digest value = new Digest(0, 1 + random.nextInt(3));
    RootCache.Write write =
        () -> {
          if (policy == 0) {
            truth.merge(hash.partition(PART_POWER).value(), value, Digest::xor);
            truth.values().remove(Digest.ZERO);
          }
        };
    cache.write(write, List.of(new RootCache.Change(ObjectKey.whole(policy, hash), value)));
  }

  /// Changes go on while the leaves are summed up.
  private SortedMap<Integer, Digest> roots() throws KeyValueFault {
    return cache.roots(
        0,
        PART_POWER,
        snapshot -> {
          sums++;
          SortedMap<Integer, Digest> then = new TreeMap<>(truth);
          for (int i = 0; i < 10; i++) {
            change(0);
          }
          return then;
        });
  }

  @Test
  void leavesAreSummedUpOnceAndTheRootsFollowEveryChange() throws KeyValueFault {
    change(0);
    SortedMap<Integer, Digest> before = new TreeMap<>(truth);
    assertThat(roots()).isEqualTo(before);
    for (int i = 0; i < 1000; i++) {
      change(random.nextInt(2));
      assertThat(roots()).isEqualTo(truth);
    }
    assertThat(sums).isOne();
  }

  @Test
  void aSumOrAWriteThatFailsLeavesNoTrace() throws KeyValueFault {
    KeyValueFault full = new KeyValueFault(KeyValueFault.Kind.NO_SPACE, "full");
    change(0);
    assertThatThrownBy(
            () ->
                cache.roots(
                    0,
                    PART_POWER,
                    snapshot -> {
                      throw full;
                    }))
        .isSameAs(full);
    assertThat(roots()).hasSize(1);
    var lost = new RootCache.Change(ObjectKey.whole(0, ObjectHash.MIN), new Digest(7, 7));
    assertThatThrownBy(
            () ->
                cache.write(
                    () -> {
                      throw full;
                    },
                    List.of(lost)))
        .isSameAs(full);

    assertThat(roots()).isEqualTo(truth);
    assertThat(sums).isOne();
  }
}
