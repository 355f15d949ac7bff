package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Versioning;

class ObjectTargetTest {
  private static final Timestamp AT = Timestamp.ofTicks(176_000_000_000_000L);

  private static ObjectTarget target(String transaction, Versioning versioning) {
    return new ObjectTarget(ObjectPath.object("a", "c", "o"), 0, transaction, false, versioning);
  }

  @Test
  void versionsThatProxiesWriteAtOneMomentAreNamedApart() {
    Random random = new Random(1);
    Set<Timestamp> names = new HashSet<>();
    for (int i = 0; i < 1_000; i++) {
      String transaction = String.format("tx%016x00000-0069000000", random.nextLong());
      Timestamp name = target(transaction, Versioning.ON).unique(AT);
      assertThat(name.ticks()).isEqualTo(AT.ticks());
      assertThat(names.add(name)).as("%s is new", name).isTrue();
    }
  }
}
